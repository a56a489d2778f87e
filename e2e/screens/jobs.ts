// Which walks the names on the command line select, on which devices and in which languages. Pure.
import { languageCodes } from '../../src/runs/languages.ts';
import type { Language } from '../../src/runs/languages.ts';
import { devices } from './devices.ts';
import type { Device } from './devices.ts';
import type { Walk } from './walk.ts';
import { walks } from './walks.ts';

export interface Job {
  readonly walk: Walk;
  readonly device: Device;
  readonly language: Language;
}

/** A lesson and a scenario may have the same name. */
const pathOf = ({ group, name }: Walk): string => `${group}/${name}`;

/** As arguments, these words select the job. */
export const titleOf = ({ walk, device, language }: Job): string =>
  `${pathOf(walk)} ${device.name} ${language}`;

const all: readonly Job[] = devices.flatMap((device) =>
  walks.flatMap((walk) => languageCodes.map((language) => ({ walk, device, language }))),
);

/** What runs before a merge: each kind of screen on each device, with the languages in turn. */
const SAMPLE = [
  'tour',
  'sentinels',
  'failover',
  'puzzle-split',
  'case-night',
  'replicas',
  'first',
  'list',
  'compare',
  'sequence',
  'moved',
];

function isInSample({ walk, device, language }: Job): boolean {
  const index = SAMPLE.indexOf(walk.name);
  return index >= 0 && language === languageCodes[(index + devices.indexOf(device)) % languageCodes.length];
}

const facets: readonly ((job: Job) => readonly string[])[] = [
  (job) => [job.walk.group, job.walk.name, pathOf(job.walk), ...(isInSample(job) ? ['sample'] : [])],
  ({ device }) => [device.name],
  ({ language }) => [language],
];

export const knownNames: readonly string[] = [...new Set(facets.flatMap((namesOf) => all.flatMap(namesOf)))];

/** Names of one kind add up, and those of different kinds narrow each other. */
export function selectJobs(names: readonly string[]): readonly Job[] {
  const tests = facets.map((namesOf) => (job: Job) => namesOf(job).some((name) => names.includes(name)));
  const given = tests.filter((isNamed) => all.some(isNamed));
  return all.filter((job) => given.every((isNamed) => isNamed(job)));
}
