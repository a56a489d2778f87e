// Validates the `from`, `until`, `actions`, `selected` and `only` options of a figure. Each mistake has its
// line and column within the value. Pure.
// Boundary: the figure is shown all the same; the Markdown plugins fail the build.
import type { Config } from '../engine/config.ts';
import {
  NAMED_CLIENT,
  isNodeName,
  isClientName,
  isTerminalName,
  isTrafficName,
  withoutConnection,
} from '../engine/names.ts';
import type { Action, NoteType } from '../engine/record.ts';
import { parseQuery } from '../runs/urls/query.ts';
import { countsAfter, countsAtStart } from '../runs/timeline/growth.ts';
import type { Mark, Mistake } from '../runs/transcript/index.ts';
import { orMarks } from '../runs/transcript/marks.ts';
import { processesIn } from '../runs/transcript/masterOf.ts';
import { isNoteType } from '../runs/transcript/notes.ts';
import { isMasterOf } from '../runs/transcript/processes.ts';
import { isMistake } from '../runs/transcript/script.ts';
import { parseActionLine } from '../runs/transcript/timed.ts';
import { noteWeightOf } from '../worker/director/weights.ts';

export const checkedFigureFields = ['from', 'until', 'actions', 'selected', 'only'] as const;

export interface FigureMistake extends Mistake {
  readonly field: (typeof checkedFigureFields)[number];
}

export interface FigureWorld {
  readonly config: Config;
  readonly actions: readonly Action[];
  readonly marks?: readonly Mark[];
}

/** A mistake in one value. `offset` counts characters from the value's beginning. */
interface ValueMistake {
  readonly offset: number;
  readonly message: string;
}

export function figureMistakes(values: URLSearchParams, world: FigureWorld): readonly FigureMistake[] {
  const checks = {
    from: checkFrom,
    until: checkUntil,
    actions: checkActions,
    selected: checkSelected,
    only: checkOnly,
  };
  return checkedFigureFields.flatMap((field) => {
    const value = values.get(field);
    if (value === null) return [];
    return checks[field](value, world).map(({ offset, message }) => {
      const before = value.slice(0, offset).split('\n');
      return { field, line: before.length, column: (before.at(-1)?.length ?? 0) + 1, message };
    });
  });
}

const parseField = (field: string, value: string, marks?: readonly Mark[]) =>
  parseQuery(new URLSearchParams({ [field]: value }).toString(), marks);

const wholeValueMistake = (value: string, message: string): ValueMistake[] => [
  { offset: Math.max(0, value.search(/\S/)), message },
];

const checkFrom = (value: string, { marks = [] }: FigureWorld): ValueMistake[] =>
  parseField('from', value, marks).from === null
    ? wholeValueMistake(value, `expected 0s to 60m${orMarks(marks)}, not ${value.trim() || 'nothing'}`)
    : [];

function checkUntil(value: string, { marks }: FigureWorld): ValueMistake[] {
  const { until, problems } = parseField('until', value, marks);
  if (problems[0])
    return wholeValueMistake(value, `expected ${problems[0].allowed}, not ${value.trim() || 'nothing'}`);
  const isHidden =
    typeof until === 'string' && isNoteType(until) && noteWeightOf(until as NoteType).maxShown === 0;
  return isHidden
    ? wholeValueMistake(value, `a figure does not show ${until} notes, so it cannot stop at one`)
    : [];
}

function checkActions(value: string, { config, actions }: FigureWorld): ValueMistake[] {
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
      .find((name) => isNodeName(name) && !isMasterOf(name) && !mayExist(name, { config, actions }, offered));
    if (missing === undefined) return [];
    const word = [...text.matchAll(/[^\s|]+/g)].find(([each]) => withoutConnection(each) === missing);
    return { offset: index + (word?.index ?? 0), message: `there is no ${missing}` };
  });
}

/**
 * Returns the process name that a `selected` value means. The name of a listed server is taken as it is,
 * since it may have capitals; any other is normalized as in a link.
 */
export function parseSelectedName(value: string, config: Config): string {
  const name = value.trim();
  const isListed = config.servers.some((server) => server.name === name);
  return isListed ? name : (parseField('selected', value).selected ?? name);
}

function checkSelected(value: string, world: FigureWorld): ValueMistake[] {
  const name = parseSelectedName(value, world.config);
  if (name === '') return wholeValueMistake(value, 'expected a process such as n1');
  return /^[cw]\d+$/.test(name) || mayExist(name, world)
    ? []
    : wholeValueMistake(value, `there is no ${name}`);
}

function checkOnly(value: string, world: FigureWorld): ValueMistake[] {
  const names = [...value.matchAll(/[^\s,]+/g)];
  if (names.length === 0) return wholeValueMistake(value, 'expected names such as n1 n4');
  return names.flatMap(({ 0: name, index }) => {
    if (mayExist(name, world)) return [];
    const message = isClient(name, world)
      ? `takes servers and sentinels, not clients such as ${name}`
      : `there is no ${name}`;
    return { offset: index, message };
  });
}

/** Whether a name is that of a client, also one that the run has named, of a workload or of a terminal. */
const isClient = (name: string, { actions }: FigureWorld): boolean =>
  isClientName(name) ||
  isTrafficName(name) ||
  isTerminalName(name) ||
  actions.flatMap(processesIn).some((each) => withoutConnection(each) === NAMED_CLIENT + name);

/**
 * Whether the run has this server or sentinel, or may get it by an action. In the lab any name may exist,
 * since people start their own servers.
 */
function mayExist(name: string, { config, actions }: FigureWorld, offered: readonly Action[] = []): boolean {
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
