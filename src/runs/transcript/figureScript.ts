// A transcript as a figure: its settings, and how long it may be. The element and the Markdown plugins both go by this.
import { isMistake, linesOf, parseTranscript, unfenced } from './index.ts';
import type { Mistake, Script } from './index.ts';
import { isStatement } from './parse.ts';
import { withSetting } from './world.ts';
import { MAX_START_US } from '../urls/query.ts';
import type { Query } from '../urls/query.ts';

/** A setting that replaces the one of the same name in a transcript's first line. */
export type Setting = readonly [name: string, value: string];

/**
 * Returns the transcript with these settings in its first line. That is done before parsing, since a version
 * decides which parameters there are.
 */
export function withSettings(text: string, settings: readonly Setting[]): string {
  if (settings.length === 0) return text;
  const lines = linesOf(text);
  const first = lines.findIndex(isStatement);
  return lines
    .map((line, i) =>
      i === first ? settings.reduce((all, setting) => withSetting(all, ...setting), line) : line,
    )
    .join('\n');
}

/**
 * Parses the transcript of a figure, and refuses one that lasts over an hour. The whole run is computed
 * before the first picture, so a typo such as `1000h` must not start.
 */
export function parseFigureScript(
  text: string,
  { seed = null, version = null }: Partial<Query> = {},
  settings: readonly Setting[] = [],
): Script | Mistake {
  const script = parseTranscript(
    withSettings(unfenced(text), version === null ? settings : [['version', version], ...settings]),
  );
  if (isMistake(script)) return { ...script, line: Math.max(1, script.line) };
  let now = 0;
  for (const { number, text: written, statement } of script.lines) {
    if (statement?.type === 'runUntil') now = statement.until;
    if (statement?.type === 'runFor') now += statement.longest ?? statement.wait;
    if (now + (statement?.type === 'runUntilNote' ? statement.within : 0) > MAX_START_US)
      return { line: number, column: written.search(/\S/) + 1, message: 'a figure lasts at most 60m' };
  }
  return seed === null || settings.some(([name]) => name === 'seed')
    ? script
    : { ...script, world: { ...script.world, seed } };
}
