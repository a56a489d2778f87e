// The line of a master's label that names the person's own keys, and counts the rest. Pure.
import type { KeyName, Line } from '../diagram/shapes';
import type { StageKey } from '../diagram/stage';
import { keyTextWithin } from '../key/text';

const MOST_NAMES = 3;
const KEY_LETTERS = 10;

/** The longest first. Lost keys come before the others, and the followed key has its chip instead. */
export function ownKeyLines(server: string, { name, master, kept = [], lost = [] }: StageKey): Line[] {
  const all = [...lost, ...kept.toReversed()]
    .filter((own) => own.master === server && own.key !== name)
    .map(({ key }): KeyName => {
      const isLost = lost.some((own) => own.key === key);
      return { key, isLost, text: `${isLost ? '×' : ''}${keyTextWithin(key, KEY_LETTERS)}` };
    });
  const most = Math.min(all.length, MOST_NAMES - (master === server ? 1 : 0));
  return Array.from({ length: most }, (_, fewer) => {
    const rest = all.length - most + fewer;
    const others =
      rest > 0 ? [{ key: null, isLost: all.every(({ isLost }) => isLost), text: `+${rest}` }] : [];
    const keys = [...all.slice(0, most - fewer), ...others];
    return { keys, tone: 'ink', text: keys.map(({ text }) => text).join(', ') };
  });
}
