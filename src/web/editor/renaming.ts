// Keeps a draft's options in sync with its text. When a key, a server or a mark is renamed or deleted in the
// text, the options follow. Pure.
import { keysOf } from '../../engine';
import type { SharedRun } from '../../runs/share/run';
import { toText } from '../../runs/transcript/bytes';
import { serverNamesOf, withOptionsChange } from '../panels/figure/options';
import type { Options } from '../panels/figure/options';

/**
 * Returns the keys that a run's commands name, in order and with repeats. Keys with spaces are left out,
 * since options separate keys by spaces.
 */
const keysIn = ({ timeline }: SharedRun): readonly string[] =>
  timeline
    .flatMap(({ action }) => (action.type === 'command' ? keysOf(action.argv) : []))
    .flatMap((key) => toText(key)?.match(/^[^\s"]\S*$/) ?? []);

const marksIn = ({ marks = [] }: SharedRun): readonly string[] => marks.map(({ name }) => name);

/**
 * Returns the names that replace `name` when a list of names has changed. Names are matched by position if
 * the length is the same, as it is during typing. Otherwise the name stays if it is still there.
 */
function successorsOf(name: string, before: readonly string[], after: readonly string[]): readonly string[] {
  if (!before.includes(name)) return [name];
  const isNew = (other: string | undefined): other is string =>
    other !== undefined && !before.includes(other);
  const inItsPlaces = before.length === after.length ? after.filter((_, i) => before[i] === name) : [];
  return after.includes(name) ? [name, ...inItsPlaces.filter(isNew)] : inItsPlaces;
}

/**
 * The largest number of keys up to which new keys are added to the `follow` option. More do not fit in a
 * picture.
 */
const MAX_FOLLOWED_KEYS = 4;

/** Returns the options with the keys, servers and marks of the run `before` replaced by those of `after`. */
export function followRenames(options: Options, before: SharedRun, after: SharedRun): Options {
  function renamed(option: string, namesIn: (run: SharedRun) => readonly string[]): string | null {
    const names = options[option]?.match(/\S+/g);
    if (!names) return options[option] ?? null;
    const old = namesIn(before);
    const now = namesIn(after);
    // If the option follows all keys, it also follows a new one.
    const isAll = namesIn === keysIn && old.length > 0 && old.every((key) => names.includes(key));
    const added = isAll && new Set(now).size <= MAX_FOLLOWED_KEYS ? now : [];
    const next = [...new Set([...names.flatMap((name) => successorsOf(name, old, now)), ...added])].join(' ');
    return next === names.join(' ') ? (options[option] ?? null) : next || null;
  }
  const lists = { follow: keysIn, only: serverNamesOf, t: marksIn, from: marksIn, until: marksIn };
  const changes = Object.entries(lists)
    .map(([option, namesIn]) => [option, renamed(option, namesIn)] as const)
    .filter(([option, value]) => value !== (options[option] ?? null));
  return changes.length > 0 ? withOptionsChange(options, Object.fromEntries(changes)) : options;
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
