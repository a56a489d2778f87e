// Keeps a draft's options in sync with its text. When a key, a server or a mark is renamed or deleted in the
// text, the options follow. Pure.
import { keysOf } from '../../../engine/index.ts';
import { echoed } from '../../../runs/rediscli/echo.ts';
import { followedKeys } from '../../../runs/urls/followedKeys.ts';
import { NO_HEADLINE, parseKey, parseNames, printKey } from '../../../runs/urls/query.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { isMistake } from '../../../runs/transcript/index.ts';
import { printAction } from '../../../runs/transcript/actions.ts';
import { toBytes, toText } from '../../../runs/transcript/bytes.ts';
import { parseActionLine } from '../../../runs/transcript/timed.ts';
import { isSameOptions, serverNamesOf, withOptionsChange } from '../maker/options.ts';
import type { Options } from '../maker/options.ts';
import type { CompiledTranscript } from './compile.ts';
import { usesInLine, usesInText } from './serverUses.ts';

/** Returns the keys that a run's commands name, as bytes, in order and with repeats. */
const keysIn = ({ timeline }: SharedRun): readonly string[] =>
  timeline.flatMap(({ action }) => (action.type === 'command' ? keysOf(action.argv) : []));

const marksIn = ({ marks = [] }: SharedRun): readonly string[] => marks.map(({ name }) => name);

/** The names of one kind, such as servers, before and after an edit. */
interface NameLists {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/**
 * Returns the names that replace `name`. Names are matched by position if the length is the same, as it is
 * during typing. Otherwise the name stays if it is still there.
 */
function successorsOf(name: string, { before, after }: NameLists): readonly string[] {
  if (!before.includes(name)) return [name];
  const inItsPlaces = before.length === after.length ? after.filter((_, i) => before[i] === name) : [];
  return after.includes(name)
    ? [name, ...inItsPlaces.filter((other) => !before.includes(other))]
    : inItsPlaces;
}

/** Returns what a name is called after the edit. A deleted name stays, so that the author's text is not lost. */
const newNameOf = (name: string, lists: NameLists): string => successorsOf(name, lists)[0] ?? name;

/** Returns the successors of all `names`, and the `added` ones. Null if that is the same list. */
function changedList(names: readonly string[], lists: NameLists, added: readonly string[] = []) {
  const next = [...new Set([...names.flatMap((name) => successorsOf(name, lists)), ...added])];
  return next.length === names.length && next.every((name, i) => name === names[i]) ? null : next;
}

/** Updates an option that lists servers or marks. Returns null if none of them is left. */
function renameInList(value: string, lists: NameLists): string | null {
  const next = changedList(parseNames(value) ?? [], lists);
  return next ? next.join(' ') || null : value;
}

/**
 * The largest number of keys up to which new keys are added to the `follow` option. More do not fit in a
 * picture.
 */
const MAX_FOLLOWED_KEYS = 4;

/** Updates the `follow` option. If it follows all keys, it also follows a new one. */
function renameFollowed(value: string, keys: NameLists, { timeline }: SharedRun): string | null {
  const names = followedKeys(parseKey(value.trim()), timeline);
  const isAll = keys.before.length > 0 && keys.before.every((key) => names.includes(key));
  const added = isAll && new Set(keys.after).size <= MAX_FOLLOWED_KEYS ? keys.after : [];
  const next = changedList(names, keys, added);
  if (!next) return value;
  return next.map((key) => (next.length === 1 ? printKey(key) : toText(echoed(key)))).join(' ') || null;
}

/** Replaces the servers' names in a text, at the offsets that `usesOf` finds. */
function renameServers(text: string, servers: NameLists, usesOf: typeof usesInText): string {
  return servers.before
    .flatMap((name) => usesOf(name, text).map((index) => ({ name, index })))
    .toSorted((a, b) => b.index - a.index)
    .reduce(
      (result, { name, index }) =>
        result.slice(0, index) + newNameOf(name, servers) + result.slice(index + name.length),
      text,
    );
}

/** Replaces the keys of a command. A value that equals a key stays. */
const renameKeys = (argv: readonly string[], keys: NameLists): readonly string[] =>
  argv.map((word, i) => {
    const name = newNameOf(word, keys);
    const probe = `${word}\0`;
    return name !== word && keysOf(argv.with(i, probe)).includes(probe) ? name : word;
  });

/** Updates one action of the `actions` option: its servers, the key of `master-of:`, and a command's keys. */
function renameInAction(written: string, servers: NameLists, keys: NameLists): string {
  const line = renameServers(written, servers, usesInLine).replaceAll(
    /(?<=\smaster-of:)\S+/g,
    (key) => toText(newNameOf(toBytes(key), keys)) ?? key,
  );
  const action = parseActionLine(line, servers.after);
  if (isMistake(action) || action.type !== 'command') return line;
  const argv = renameKeys(action.argv, keys);
  return argv.every((word, i) => word === action.argv[i]) ? line : printAction({ ...action, argv });
}

/** Returns the options with the keys, servers and marks of the run `before` replaced by those of `after`. */
export function followRenames(options: Options, before: SharedRun, after: SharedRun): Options {
  const listsOf = (namesIn: typeof keysIn): NameLists => ({ before: namesIn(before), after: namesIn(after) });
  const [keys, servers, marks] = [listsOf(keysIn), listsOf(serverNamesOf), listsOf(marksIn)];
  const serverList = (value: string) => renameInList(value, servers);
  const mark = (value: string) => renameInList(value, marks);
  const prose = (value: string) => renameServers(value, servers, usesInText);
  const renamers: Readonly<Record<string, (value: string) => string | null>> = {
    follow: (value) => renameFollowed(value, keys, before),
    actions: (value) => value.replaceAll(/[^;\s][^;]*/g, (line) => renameInAction(line, servers, keys)),
    only: serverList,
    selected: serverList,
    t: mark,
    from: mark,
    until: mark,
    title: prose,
    headline: (value) => (value === NO_HEADLINE ? value : prose(value)),
    hiddenHeadline: prose,
  };
  const changes = Object.entries(renamers).flatMap(([option, rename]) => {
    const value = options[option];
    return value === undefined ? [] : [[option, rename(value)] as const];
  });
  return withOptionsChange(options, Object.fromEntries(changes));
}

/** Returns the index of the first line that an edit has changed, or -1 if it has added or removed lines. */
function editedLineOf(before: string, after: string): number {
  const [old, now] = [before.split('\n'), after.split('\n')];
  return old.length === now.length ? old.findIndex((line, i) => line !== now[i]) : -1;
}

/**
 * Returns a function that follows the renames from each run to the next. Consecutive edits of one line count as
 * one rename, because a half-typed name may be missing, or equal another name or a word of the headline.
 */
export function createRenameFollower() {
  let last: { line: number; options: Options; run: SharedRun; result: Options } | null = null;
  return (options: Options, before: CompiledTranscript, after: CompiledTranscript): Options => {
    const line = editedLineOf(before.transcript, after.transcript);
    const start =
      line >= 0 && last?.line === line && isSameOptions(last.result, options)
        ? last
        : { options, run: before.run };
    last = { ...start, line, result: followRenames(start.options, start.run, after.run) };
    return last.result;
  };
}

/**
 * Returns the options without the keys and marks that are in the text `before`, but not in `after`. This is
 * for a text that is replaced before it has run.
 */
export function withoutRemovedNames(options: Options, before: string, after: string): Options {
  const isGone = (name: string): boolean => before.includes(name) && !after.includes(name);
  const changes = ['follow', 't', 'from', 'until'].flatMap((option) => {
    const names = options[option]?.split(' ') ?? [];
    return names.some(isGone)
      ? [[option, names.filter((name) => !isGone(name)).join(' ') || null] as const]
      : [];
  });
  return changes.length > 0 ? withOptionsChange(options, Object.fromEntries(changes)) : options;
}
