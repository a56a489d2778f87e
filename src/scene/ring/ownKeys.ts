// Builds the line of a master's label that lists the keys that the person wrote, such as "a, b, +3". Pure.
import type { KeyName, Line } from '../diagram/shapes';
import type { StageKey, StageTexts } from '../diagram/stage';
import { keyTextWithin } from '../../story/key/text';

const MOST_NAMES = 3;
const KEY_LETTERS = 10;

/**
 * Returns the variants of a server's line of keys, longest first. Lost keys are listed first. The followed
 * key is left out unless it is lost, because it has its own chip.
 */
export function ownKeyLines(
  server: string,
  { name, master, kept = [], lost = [] }: StageKey,
  texts: StageTexts,
): Line[] {
  const all = [...lost, ...kept.filter(({ key }) => key !== name).toReversed()]
    .filter((own) => own.master === server)
    .map(({ key }): KeyName => {
      const loss = lost.find((own) => own.key === key);
      const text = keyTextWithin(key, KEY_LETTERS);
      if (!loss) return { key, text, isLost: false };
      return { key, isLost: !loss.isOlder, text: loss.isOlder ? texts.shards.older(text) : `×${text}` };
    });
  if (all.every(({ key }) => key === name)) return [];
  const hasChip = master === server && all.every(({ key }) => key !== name);
  const most = Math.min(all.length, MOST_NAMES - (hasChip ? 1 : 0));
  return Array.from({ length: most }, (_, fewer) => {
    const rest = all.length - most + fewer;
    const others =
      rest > 0 ? [{ key: null, isLost: all.every(({ isLost }) => isLost), text: `+${rest}` }] : [];
    const keys = [...all.slice(0, most - fewer), ...others];
    return { keys, tone: 'ink', text: keys.map(({ text }) => text).join(', ') };
  });
}
