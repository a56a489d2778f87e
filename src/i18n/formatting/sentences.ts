// A line of several sentences, some of which may be left out. Pure.

export const sentences = (...parts: readonly (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' ');

const MAX_PARAGRAPH_SENTENCES = 3;

/**
 * Splits long advice into its sentences, because it is read while typing. Short advice stays one paragraph.
 */
export function stepsOf(advice: string): readonly string[] {
  const all = advice.split(/(?<=\.) /);
  return all.length > MAX_PARAGRAPH_SENTENCES ? all : [advice];
}
