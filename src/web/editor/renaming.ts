// Keeps the options with the text: a key, a server or a mark that is renamed or deleted in the text is so in the options, too. Pure.
import { keysOf } from '../../engine';
import type { SharedRun } from '../../runs/share/run';
import { toText } from '../../runs/transcript/bytes';
import { serversOf, withChange } from '../panels/figure/options';
import type { Options } from '../panels/figure/options';

/** Each time that a command names one. A key with a blank cannot be one of several. */
const keysIn = ({ timeline }: SharedRun): readonly string[] =>
  timeline
    .flatMap(({ action }) => (action.type === 'command' ? keysOf(action.argv) : []))
    .flatMap((key) => toText(key)?.match(/^[^\s"]\S*$/) ?? []);

const marksIn = ({ marks = [] }: SharedRun): readonly string[] => marks.map(({ name }) => name);

/** What a name has become. Names keep their places while one is typed, and lose them when a line is added or moved. */
function successorsOf(name: string, before: readonly string[], after: readonly string[]): readonly string[] {
  if (!before.includes(name)) return [name];
  const isNew = (other: string | undefined): other is string =>
    other !== undefined && !before.includes(other);
  const inItsPlaces = before.length === after.length ? after.filter((_, i) => before[i] === name) : [];
  return after.includes(name) ? [name, ...inItsPlaces.filter(isNew)] : inItsPlaces;
}

/** So many keys have room in a picture. */
const MOST_KEYS = 4;

export function followRenames(options: Options, before: SharedRun, after: SharedRun): Options {
  function renamed(option: string, namesIn: (run: SharedRun) => readonly string[]): string | null {
    const names = options[option]?.match(/\S+/g);
    if (!names) return options[option] ?? null;
    const old = namesIn(before);
    const now = namesIn(after);
    // Who follows all keys wants a new one, too.
    const isAll = namesIn === keysIn && old.length > 0 && old.every((key) => names.includes(key));
    const added = isAll && new Set(now).size <= MOST_KEYS ? now : [];
    const next = [...new Set([...names.flatMap((name) => successorsOf(name, old, now)), ...added])].join(' ');
    return next === names.join(' ') ? (options[option] ?? null) : next || null;
  }
  const lists = { follow: keysIn, only: serversOf, t: marksIn, from: marksIn, until: marksIn };
  const changes = Object.entries(lists)
    .map(([option, namesIn]) => [option, renamed(option, namesIn)] as const)
    .filter(([option, value]) => value !== (options[option] ?? null));
  return changes.length > 0 ? withChange(options, Object.fromEntries(changes)) : options;
}

/** For a text that is replaced before it has run: the keys and marks that have gone with it leave the options. */
export function withoutVanished(options: Options, before: string, after: string): Options {
  const isGone = (name: string): boolean => before.includes(name) && !after.includes(name);
  const changes = ['follow', 't', 'from', 'until'].flatMap((option) => {
    const names = options[option]?.split(' ') ?? [];
    return names.some(isGone)
      ? [[option, names.filter((name) => !isGone(name)).join(' ') || null] as const]
      : [];
  });
  return changes.length > 0 ? withChange(options, Object.fromEntries(changes)) : options;
}
