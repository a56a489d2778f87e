// A line of several sentences, some of which may be left out. Pure.

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

const MOST_IN_PARAGRAPH = 3;

/**
 * Splits long advice into its sentences, because it is read while typing. Short advice stays one paragraph.
 */
export function stepsOf(advice: string): readonly string[] {
  const all = advice.split(/(?<=\.) /);
  return all.length > MOST_IN_PARAGRAPH ? all : [advice];
}
