// A person's own cluster: the text that was pasted, its zones, a change to try, and what each loss would do to both.
// Boundary: topology/ reads and judges, study/ decides and measures. The panel loads this file.
import { create } from 'zustand';
import { isConfigError } from '../../engine/config';
import type { Config, ConfigError } from '../../engine/config';
import type { Change } from '../../analysis/study/changed';
import { changed } from '../../analysis/study/changed';
import type { Effect } from '../../analysis/study/effect';
import { judge, lossesOf } from '../../analysis/study/losses';
import type { Loss } from '../../analysis/study/losses';
import { summarise } from '../../analysis/study/summary';
import { LOST_AT, timelineOf } from '../../analysis/study/trial';
import type { Outcome, Plan } from '../../analysis/study/trial';
import { readTopology } from '../../analysis/topology';
import type { NoTopology, Topology } from '../../analysis/topology';
import { suggestPattern, withZone, zonesByPattern } from '../../analysis/topology/zones';
import type { Zones } from '../../analysis/topology/zones';
import { worldLike } from '../../analysis/topology/world';
import type { Likeness } from '../../analysis/topology/world';
import { startStudy } from '../../worker/study';
import type { Study } from '../../worker/study';
import * as controls from './controls';
import type { Opening } from './session';

export interface Row {
  readonly loss: Loss;
  readonly today: Effect;
  /** Null without a change to try. */
  readonly then: Effect | null;
}

export interface Yours {
  readonly text: string;
  readonly refusal: NoTopology | ConfigError | null;
  readonly topology: Topology | null;
  /** How names and addresses say the zone. Null if the pattern cannot be read. */
  readonly pattern: string;
  readonly isPattern: boolean;
  /** Set by hand; '' = no zone. They overrule the pattern. */
  readonly byHand: Zones;
  readonly zones: Zones;
  readonly likeness: Likeness | null;
  /** Requests a second, half of them writes. */
  readonly rate: number;
  readonly change: Change;
  /** Servers that a person wants to lose together. */
  readonly chosen: readonly string[];
  readonly rows: readonly Row[];
  /** Runs that are done, and all that are wanted. */
  readonly done: number;
  readonly wanted: number;
  readonly isRunning: boolean;
}

const RATE = 100;
const empty = {
  text: '',
  refusal: null,
  topology: null,
  pattern: '',
  isPattern: true,
  byHand: {},
  zones: {},
  likeness: null,
  rate: RATE,
  change: {},
  chosen: [],
  rows: [],
  done: 0,
  wanted: 0,
  isRunning: false,
} satisfies Yours;

export const useYours = create<Yours>()(() => empty);

/** `outcomes`: what has been lived through in this world, by the change and the loss. */
const held: { study: Study<string> | null; readonly outcomes: Map<string, Outcome[]> } = {
  study: null,
  outcomes: new Map(),
};

/** Reads a text and opens the world that is like it. If it says nothing, the one before stays. */
export function read(text: string): boolean {
  const topology = readTopology(text);
  if ('why' in topology) {
    useYours.setState({ text, refusal: topology });
    return false;
  }
  const pattern = suggestPattern(topology) ?? '';
  const before = useYours.getState();
  useYours.setState({ ...empty, rate: before.rate, text, topology, pattern });
  return place(true);
}

export function forget(): void {
  stop();
  useYours.setState(empty);
}

export function setPattern(pattern: string): void {
  useYours.setState({ pattern });
  place(false);
}

export function setZone(server: string, zone: string): void {
  useYours.setState({ byHand: withZone(useYours.getState().byHand, server, zone) });
  place(false);
}

export function setRate(rate: number): void {
  useYours.setState({ rate });
  place(false);
}

export function choose(chosen: readonly string[]): void {
  useYours.setState({ chosen });
  weigh();
}

/** Something to try beside today's placement. */
export function setChange(change: Change): void {
  useYours.setState({ change });
  weigh();
}

/** Builds the world again from the topology and the zones. */
function place(isNew: boolean): boolean {
  const { topology, pattern, byHand, rate } = useYours.getState();
  if (!topology) return false;
  const found = pattern.trim() === '' ? {} : zonesByPattern(topology, pattern);
  const all = { ...found, ...byHand };
  const zones = Object.fromEntries(Object.entries(all).filter(([, zone]) => zone !== ''));
  const likeness = worldLike(topology, zones, rate);
  if ('field' in likeness) {
    useYours.setState({ refusal: likeness, isPattern: found !== null });
    return false;
  }
  useYours.setState({ refusal: null, isPattern: found !== null, zones, likeness });
  held.outcomes.clear();
  if (isNew || found !== null) controls.open(openingOf(likeness));
  weigh();
  return true;
}

const killed = (dead: readonly string[]): Opening['timeline'] =>
  timelineOf(dead).map(({ action }) => ({ at: 0 as typeof LOST_AT, action }));

const openingOf = ({ config, dead }: Likeness): Opening => ({
  config,
  seed: 1,
  timeline: killed(dead),
  from: 0,
  preset: null,
});

const RUNS = 200;
const WITHIN_MS = 60_000;

interface Variant {
  readonly name: 'today' | 'then';
  readonly config: Config;
}

function variants(): readonly Variant[] {
  const { likeness, change } = useYours.getState();
  if (!likeness) return [];
  const other = changed(likeness.config, change);
  return [
    { name: 'today', config: likeness.config },
    ...(other === null || isConfigError(other) ? [] : [{ name: 'then', config: other } as const]),
  ];
}

/** Asks the rules about every loss, and lives through one of each kind that they leave open. */
function weigh(): void {
  stop();
  const [today, then] = variants();
  if (!today) return;
  const dead = useYours.getState().likeness?.dead ?? [];
  const losses = lossesOf(today.config, useYours.getState().chosen);
  const plans = new Map<string, Plan>();
  const effect = ({ config, name }: Variant, { cases }: Loss): Effect => {
    const lost = [...dead, ...(cases[0] ?? [])];
    const ruling = judge(config, new Set(lost));
    if (ruling.rule !== 'open') return { ruling, summary: null };
    const key = keyOf(name, cases);
    plans.set(key, { config, lost });
    return { ruling, summary: summarise(held.outcomes.get(key) ?? []) };
  };
  const rows = losses.map((loss) => ({
    loss,
    today: effect(today, loss),
    then: then ? effect(then, loss) : null,
  }));
  const known = (key: string): readonly Outcome[] => held.outcomes.get(key) ?? [];
  const done = [...plans.keys()].reduce((sum, key) => sum + known(key).length, 0);
  const have = (key: string, wantedSeed: number): boolean =>
    known(key).some(({ seed }) => seed === wantedSeed);
  const wanted = plans.size * RUNS;
  useYours.setState({ rows, done, wanted, isRunning: done < wanted });
  if (done >= wanted) return;
  const study = startStudy(plans, { runs: RUNS, have, withinMs: WITHIN_MS, onOutcomes: hear });
  held.study = study;
  const end = (): void => {
    if (held.study === study) useYours.setState({ isRunning: false });
  };
  study.done.then(end, end);
}

/** What has been lived through of a loss, in today's placement. */
export const outcomesOf = ({ cases }: Loss): readonly Outcome[] =>
  held.outcomes.get(keyOf('today', cases)) ?? [];

const keyOf = (variant: Variant['name'], cases: Loss['cases']): string =>
  [variant === 'then' ? JSON.stringify(useYours.getState().change) : '', ...(cases[0] ?? [])].join(' ');

function hear(key: string, outcomes: readonly Outcome[]): void {
  const all = [...(held.outcomes.get(key) ?? []), ...outcomes];
  held.outcomes.set(key, all);
  const told = (effect: Effect, name: Variant['name'], { cases }: Loss): Effect =>
    keyOf(name, cases) === key ? { ...effect, summary: summarise(all) } : effect;
  useYours.setState(({ rows, done }) => ({
    done: done + outcomes.length,
    rows: rows.map((row) => ({
      ...row,
      today: told(row.today, 'today', row.loss),
      then: row.then && told(row.then, 'then', row.loss),
    })),
  }));
}

export function stop(): void {
  held.study?.stop();
  held.study = null;
  useYours.setState({ isRunning: false });
}

const BEFORE = 500_000; // µs that one sees before the loss

function openingWith(config: Config, lost: readonly string[], seed: number): Opening {
  const dead = useYours.getState().likeness?.dead ?? [];
  const timeline = [...killed(dead), ...timelineOf(lost)];
  return { config, seed, timeline, from: LOST_AT - BEFORE, preset: null };
}

/** Opens a run behind a figure, just before the loss. With `isBoth`, today's placement and the changed one stand side by side. */
export function watch(lost: readonly string[], seed: number, isBoth = false): void {
  const [today, then] = variants();
  if (!today) return;
  const opening = openingWith(today.config, lost, seed);
  if (isBoth && then) controls.compare(opening, openingWith(then.config, lost, seed));
  else controls.openAt({ playing: true, speed: 1, director: true }, opening);
}
