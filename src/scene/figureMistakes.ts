// What is wrong in the `until`, `actions` and `selected` of a figure, with line and column within the value. Pure.
// Boundary: the figure is shown all the same; the Markdown plugins fail the build.
import type { Config } from '../engine/config';
import { hasSeat, withoutConnection } from '../engine/names';
import type { Action, NoteType } from '../engine/record';
import { processesIn } from '../runs/share/idle';
import { parseQuery } from '../runs/share/query';
import { isMistake, isNoteType, parseTimed } from '../runs/transcript';
import type { Mistake } from '../runs/transcript';
import { weightOf } from '../worker/weights';

export const checkedFields = ['until', 'actions', 'selected'] as const;

export interface FigureMistake extends Mistake {
  readonly field: (typeof checkedFields)[number];
}

interface World {
  readonly config: Config;
  readonly actions: readonly Action[];
}

/** `offset` counts from the beginning of the value. */
interface Found {
  readonly offset: number;
  readonly message: string;
}

export function figureMistakes(values: URLSearchParams, world: World): readonly FigureMistake[] {
  const checks = { until: inUntil, actions: inActions, selected: inSelected };
  return checkedFields.flatMap((field) => {
    const value = values.get(field);
    if (value === null) return [];
    return checks[field](value, world).map(({ offset, message }) => {
      const before = value.slice(0, offset).split('\n');
      return { field, line: before.length, column: (before.at(-1)?.length ?? 0) + 1, message };
    });
  });
}

const queryWith = (field: string, value: string) =>
  parseQuery(new URLSearchParams({ [field]: value }).toString());

const whole = (value: string, message: string): Found[] => [
  { offset: Math.max(0, value.search(/\S/)), message },
];

function inUntil(value: string): Found[] {
  const { until, problems } = queryWith('until', value);
  if (problems[0]) return whole(value, `expected ${problems[0].allowed}, not ${value.trim() || 'nothing'}`);
  const isHidden =
    typeof until === 'string' && isNoteType(until) && weightOf(until as NoteType).maxShown === 0;
  return isHidden ? whole(value, `a figure does not show ${until} notes, so it cannot stop at one`) : [];
}

function inActions(value: string, { config, actions }: World): Found[] {
  const listed = config.servers.map(({ name }) => name);
  const lines = [...value.matchAll(/[^;\s][^;]*/g)].map(({ 0: text, index }) => ({
    text,
    index,
    parsed: parseTimed(`0s ${text}`, listed),
  }));
  const canAdd = lines.some(({ parsed }) => !isMistake(parsed) && parsed.action.type === 'add');
  return lines.flatMap(({ text, index, parsed }) => {
    if (isMistake(parsed))
      return { offset: index + parsed.column - '0s '.length - 1, message: parsed.message };
    const missing = processesIn(parsed.action)
      .map(withoutConnection)
      .find((name) => hasSeat(name) && !exists(name, { config, actions }, canAdd));
    if (missing === undefined) return [];
    const word = [...text.matchAll(/[^\s|]+/g)].find(([each]) => withoutConnection(each) === missing);
    return { offset: index + (word?.index ?? 0), message: `there is no ${missing}` };
  });
}

/** A listed server may have any name, also one with capitals. */
export function selectedIn(value: string, config: Config): string {
  const name = value.trim();
  const isListed = config.servers.some((server) => server.name === name);
  return isListed ? name : (queryWith('selected', value).selected ?? name);
}

function inSelected(value: string, world: World): Found[] {
  const name = selectedIn(value, world.config);
  if (name === '') return whole(value, 'expected a process such as n1');
  return /^[cw]\d+$/.test(name) || exists(name, world) ? [] : whole(value, `there is no ${name}`);
}

/** Whether the run has this server or sentinel, or may get it. In the lab, people start their own. */
function exists(name: string, { config, actions }: World, canAdd = false): boolean {
  const { masters, replicas, spares, sentinels, servers, deployment, lab } = config;
  if (lab || servers.some((server) => server.name === name)) return true;
  const [, kind, digits] = /^([ns])([1-9]\d*)$/.exec(name) ?? [];
  const added = canAdd ? Infinity : actions.filter(({ type }) => type === 'add').length;
  if (servers.length > 0) return kind === 'n' && added > 0;
  if (kind === 's') return deployment === 'sentinel' && Number(digits) <= sentinels;
  return kind === 'n' && Number(digits) <= masters * (1 + replicas) + spares + added;
}
