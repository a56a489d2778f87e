// A figure as it is published, without passwords and without the names of somebody's own servers: its transcript, marks
// and options. Boundary: passwords/ and nameless.ts decide what is replaced. A figure keeps its marks, since its options name them.
import type { Action } from '../../engine/record.ts';
import { isMistake, parseActionLine, parseTranscript, printTimed, unfenced } from '../transcript/index.ts';
import type { Line, Mark, Mistake, Script } from '../transcript/index.ts';
import { printAction } from '../transcript/actions.ts';
import { printMark } from '../transcript/markLines.ts';
import { isStatement } from '../transcript/parse.ts';
import { shortWorld } from '../transcript/shortWorld.ts';
import { withSettings } from '../transcript/figureScript.ts';
import { ALL_IDS, createHider } from './nameless.ts';
import type { NameHider } from './nameless.ts';
import { createPasswordHider } from './passwords/hider.ts';
import type { PasswordHider } from './passwords/hider.ts';
import { hidePasswordsInLine, passwordSourcesOf } from './passwords/transcript.ts';
import { hasNames } from './privateNames.ts';
import type { Hidden, ListedRun } from './privateNames.ts';
import { parseQuery } from '../urls/query.ts';
import { authoredOf } from '../share/readAuthored.ts';
import type { SharedRun } from '../share/run.ts';

type Options = Readonly<Record<string, string>>;

export interface FigureHider extends Pick<NameHider, 'process' | 'text' | 'action'> {
  /** What the figure has to hide, or null if it can be published as it is. */
  readonly hides: Hidden | null;
  mark<M extends Omit<Mark, 'at'>>(mark: M): M;
  /** Hides what is private in the value of a figure's option, such as `only`. */
  option(name: string, value: string): string;
  options(options: Options): Options;
}

export interface NamelessFigure extends FigureHider {
  /** The transcript to publish. It has no results if anything is hidden, and no comments if names are. */
  readonly transcript: string;
}

/** Returns the warning that says what was replaced, and which `option` keeps it. */
export const describeHidden = (hidden: Hidden, option: string): string =>
  `${hidden === 'names' ? 'the names, addresses and passwords of your servers' : 'the passwords'} are replaced; ${option} keeps them`;

const ACTION_IN_OPTION = /[^;\s][^;]*/g;
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const namesIn = ({ config }: ListedRun): readonly string[] => config.servers.map(({ name }) => name);

function actionsInOptions({ actions = '' }: Options, run: ListedRun): readonly Action[] {
  const parsed = actions.match(ACTION_IN_OPTION)?.map((line) => parseActionLine(line.trim(), namesIn(run)));
  return parsed?.flatMap((action) => (isMistake(action) ? [] : action)) ?? [];
}

/** Returns what hides a run's names, or null if it has none, or only aliases already. */
function nameHiderOf(run: ListedRun, actions: readonly Action[]): NameHider | null {
  const hider = hasNames(run) ? createHider(run.config, ALL_IDS) : null;
  const hidden = hider && [hider.config, actions.map((action) => hider.action(action))];
  return isSame(hidden, [run.config, actions]) ? null : hider;
}

function figureHider(run: ListedRun, passwords: PasswordHider, names: NameHider | null): FigureHider {
  const hideNames = (text: string): string => names?.text(text) ?? text;
  const text = (written: string): string => hideNames(passwords.text(written));
  const process = (name: string): string => names?.process(name) ?? name;
  function action(given: Action): Action {
    const hidden = passwords.action(given);
    return names?.action(hidden) ?? hidden;
  }
  function hideActionLine(line: string): string {
    const parsed = parseActionLine(line.trim(), namesIn(run));
    if (isMistake(parsed)) return text(line);
    return isSame(parsed, action(parsed)) ? line : printAction(action(parsed));
  }
  function option(name: string, value: string): string {
    if (name === 'actions') return value.replaceAll(ACTION_IN_OPTION, hideActionLine);
    if (name === 'only' || name === 'selected') return value.replaceAll(/[^\s,]+/g, process);
    if (name === 'follow')
      return passwords.data(value).replaceAll(/\S+/g, (key) => names?.words(['GET', key])[1] ?? key);
    if (name === 'headline' || name === 'title') return text(value);
    return /^(?:t|at|from|until)$/.test(name) ? hideNames(value) : value;
  }
  return {
    hides: names ? 'names' : passwords.hasPasswords() ? 'passwords' : null,
    process,
    text,
    action,
    mark: (mark) => ({ ...mark, name: hideNames(mark.name), headline: mark.headline && text(mark.headline) }),
    option,
    options: (options) =>
      Object.fromEntries(Object.entries(options).map(([name, value]) => [name, option(name, value)])),
  };
}

/** Returns what hides the private parts around a run's figure. `passwords` is the hider of that run. */
export function figureHiderOf(run: SharedRun, passwords: PasswordHider): FigureHider {
  const actions = run.timeline.map(({ action }) => action);
  return figureHider(run, passwords, nameHiderOf(run, actions));
}

function hideNamesInLine({ statement, mark, text }: Line, hider: FigureHider): readonly string[] {
  if (mark) return [printMark(hider.mark(mark))];
  if (!statement || statement.type === 'world') return [];
  if (!('action' in statement)) return [text.trim()];
  const action = hider.action(statement.action);
  if (action.type === 'bus') return [];
  return [statement.type === 'act' ? printAction(action) : `at ${printTimed({ at: statement.at, action })}`];
}

/** Reads a transcript as its figure does, whose option `version` decides which parameters there are. */
function parseWith(transcript: string, options: Options): Script | Mistake {
  const { version } = parseQuery(new URLSearchParams(options).toString());
  return parseTranscript(withSettings(unfenced(transcript), version ? [['version', version]] : []));
}

/**
 * Returns a transcript's figure as it is published, or the mistake that keeps it from being read. `others` are
 * transcripts that are published with it, and share its stand-ins.
 */
export function namelessFigure(
  transcript: string,
  options: Options = {},
  others: readonly string[] = [],
): NamelessFigure | Mistake {
  const script = parseWith(transcript, options);
  if (isMistake(script)) return script;
  const { config, seed } = script.world;
  const run = { config, ...authoredOf(script, []) };
  const scripts = [...others.map((other) => parseWith(other, options)), script];
  const sources = passwordSourcesOf(scripts.flatMap((each) => (isMistake(each) ? [] : each)));
  const actions = [...sources.actions, ...actionsInOptions(options, run)];
  const passwords = createPasswordHider({ ...sources, actions });
  const names = nameHiderOf({ ...run, config: passwords.config(config) }, actions);
  const hider = figureHider(run, passwords, names);
  if (hider.hides === null) return { ...hider, transcript };
  const lines = names
    ? [
        shortWorld({ config: names.config, seed }, true),
        ...script.lines.flatMap((line) => hideNamesInLine(line, hider)),
      ]
    : script.lines
        .filter(({ number, text }) => number > 1 || isStatement(text) || !/\bhash [\da-f]{16}\b/.test(text))
        .map((line) => hidePasswordsInLine(line, passwords));
  return { ...hider, transcript: [...lines, ''].join('\n') };
}
