// The texts about a simulated world, with the names of that world's programs: valkey-cli where the servers are Valkey. Pure.
// Boundary: texts are written for Redis's programs. Those about a pasted deployment are renamed by audit/verdict/cli.ts.
import { traitsOf } from '../engine/versions/index.ts';
import type { Version } from '../engine/versions/index.ts';
import type { Catalogue } from './catalogue.ts';

/** The same texts, however deep they are, and whatever their functions return. */
function mapped<T>(texts: T, change: (text: string) => string): T {
  const each = (part: unknown): unknown => mapped(part, change);
  if (typeof texts === 'string') return change(texts) as T;
  if (typeof texts === 'function') return ((...values: unknown[]) => each(texts(...values))) as T;
  if (Array.isArray(texts)) return texts.map(each) as T;
  if (typeof texts !== 'object' || texts === null) return texts;
  return withMappedParts(texts, Object.keys(texts) as (keyof T)[], change);
}

/** Returns the texts with the named parts changed. */
function withMappedParts<T extends object>(
  texts: T,
  names: readonly (keyof T)[],
  change: (text: string) => string,
): T {
  return { ...texts, ...Object.fromEntries(names.map((name) => [name, mapped(texts[name], change)])) };
}

export function withProgramsOf(version: Version, words: Catalogue): Catalogue {
  const prefix = traitsOf({ version }).programPrefix;
  if (prefix === 'redis') return words;
  const rename = (text: string): string => text.replaceAll(/\bredis(?=-(?:cli|server)\b)/g, prefix);
  const renamed = <Texts extends object>(texts: Texts, ...names: readonly (keyof Texts)[]): Texts =>
    withMappedParts(texts, names, rename);
  const renamedStage = (stage: Catalogue['stage']) => ({ ...stage, clients: renamed(stage.clients, 'cli') });
  const { summaries } = words.chapters;
  // The rest of this line is a reply, which stays as it came.
  const line: typeof summaries.asked.line = (asked) => {
    const text = summaries.asked.line?.(asked) ?? '';
    return asked.isLocal ? text.replace('redis-cli', rename) : text;
  };
  return {
    ...words,
    chapters: { ...words.chapters, summaries: { ...summaries, asked: { ...summaries.asked, line } } },
    charts: renamed(words.charts, 'uncounted'),
    gestures: renamed(words.gestures, 'refusals'),
    key: renamed(words.key, 'offerRead'),
    lab: renamed(words.lab, 'situations'),
    notes: renamed(words.notes, 'killed'),
    situations: renamed(words.situations, 'unformed', 'redirected'),
    slotless: {
      ...words.slotless,
      labels: renamed(words.slotless.labels, 'tools'),
      stage: renamedStage(words.slotless.stage),
    },
    stage: renamedStage(words.stage),
    slots: renamed(words.slots, 'lowest', 'named'),
  };
}
