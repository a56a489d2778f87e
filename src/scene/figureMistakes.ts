// Validates the `from`, `until`, `actions`, `selected` and `only` options of a figure. Each mistake has its
// line and column within the value. Pure.
// Boundary: the figure is shown all the same; the Markdown plugins fail the build.
import type { Config } from '../engine/config';
import { hasSeat, withoutConnection } from '../engine/names';
import type { Action, NoteType } from '../engine/record';
import { parseQuery } from '../runs/share/query';
import { countsAfter, countsAtStart } from '../runs/timeline/growth';
import { isMistake, isNoteType, orMarks, parseActionLine, processesIn } from '../runs/transcript';
import type { Mark, Mistake } from '../runs/transcript';
import { isMasterOf } from '../runs/transcript/processes';
import { weightOf } from '../worker/director/weights';

export const checkedFields = ['from', 'until', 'actions', 'selected', 'only'] as const;

export interface FigureMistake extends Mistake {
  readonly field: (typeof checkedFields)[number];
}

export interface FigureWorld {
  readonly config: Config;
  readonly actions: readonly Action[];
  readonly marks?: readonly Mark[];
}

/** A mistake in one value. `offset` counts characters from the value's beginning. */
interface Found {
  readonly offset: number;
  readonly message: string;
}

export function figureMistakes(values: URLSearchParams, world: FigureWorld): readonly FigureMistake[] {
  const checks = { from: inFrom, until: inUntil, actions: inActions, selected: inSelected, only: inOnly };
  return checkedFields.flatMap((field) => {
    const value = values.get(field);
    if (value === null) return [];
    return checks[field](value, world).map(({ offset, message }) => {
      const before = value.slice(0, offset).split('\n');
      return { field, line: before.length, column: (before.at(-1)?.length ?? 0) + 1, message };
    });
  });
}

const queryWith = (field: string, value: string, marks?: readonly Mark[]) =>
  parseQuery(new URLSearchParams({ [field]: value }).toString(), marks);

const whole = (value: string, message: string): Found[] => [
  { offset: Math.max(0, value.search(/\S/)), message },
];

const inFrom = (value: string, { marks = [] }: FigureWorld): Found[] =>
  queryWith('from', value, marks).from === null
    ? whole(value, `expected 0s to 60m${orMarks(marks)}, not ${value.trim() || 'nothing'}`)
    : [];

function inUntil(value: string, { marks }: FigureWorld): Found[] {
  const { until, problems } = queryWith('until', value, marks);
  if (problems[0]) return whole(value, `expected ${problems[0].allowed}, not ${value.trim() || 'nothing'}`);
  const isHidden =
    typeof until === 'string' && isNoteType(until) && weightOf(until as NoteType).maxShown === 0;
  return isHidden ? whole(value, `a figure does not show ${until} notes, so it cannot stop at one`) : [];
}

function inActions(value: string, { config, actions }: FigureWorld): Found[] {
  const listed = config.servers.map(({ name }) => name);
  const lines = [...value.matchAll(/[^;\s][^;]*/g)].map(({ 0: text, index }) => ({
    text,
    index,
    parsed: parseActionLine(text, listed),
  }));
  const offered = lines.flatMap(({ parsed }) => (isMistake(parsed) ? [] : parsed));
  return lines.flatMap(({ text, index, parsed }) => {
    if (isMistake(parsed)) return { offset: index + parsed.column - 1, message: parsed.message };
    const missing = processesIn(parsed)
      .map(withoutConnection)
      .find((name) => hasSeat(name) && !isMasterOf(name) && !exists(name, { config, actions }, offered));
    if (missing === undefined) return [];
    const word = [...text.matchAll(/[^\s|]+/g)].find(([each]) => withoutConnection(each) === missing);
    return { offset: index + (word?.index ?? 0), message: `there is no ${missing}` };
  });
}

/**
 * Returns the process name that a `selected` value means. The name of a listed server is taken as it is,
 * since it may have capitals; any other is normalized as in a link.
 */
export function selectedIn(value: string, config: Config): string {
  const name = value.trim();
  const isListed = config.servers.some((server) => server.name === name);
  return isListed ? name : (queryWith('selected', value).selected ?? name);
}

function inSelected(value: string, world: FigureWorld): Found[] {
  const name = selectedIn(value, world.config);
  if (name === '') return whole(value, 'expected a process such as n1');
  return /^[cw]\d+$/.test(name) || exists(name, world) ? [] : whole(value, `there is no ${name}`);
}

function inOnly(value: string, world: FigureWorld): Found[] {
  const names = [...value.matchAll(/[^\s,]+/g)];
  if (names.length === 0) return whole(value, 'expected names such as n1 n4');
  return names.flatMap(({ 0: name, index }) =>
    exists(name, world) ? [] : { offset: index, message: `there is no ${name}` },
  );
}

/**
 * Whether the run has this server or sentinel, or may get it by an action. In the lab any name may exist,
 * since people start their own servers.
 */
function exists(name: string, { config, actions }: FigureWorld, offered: readonly Action[] = []): boolean {
  const { servers, lab } = config;
  if (lab || servers.some((server) => server.name === name)) return true;
  const [, kind, digits] = /^([ns])([1-9]\d*)$/.exec(name) ?? [];
  if (kind === undefined) return false;
  const counts = [...actions, ...offered].reduce(countsAfter, countsAtStart(config));
  const canAddServers = offered.some((action) => action.type === 'add' && !action.sentinels);
  if (kind === 's') return Number(digits) <= counts.sentinels;
  if (servers.length > 0) return counts.servers > countsAtStart(config).servers;
  return canAddServers || Number(digits) <= counts.servers;
}
