// A line of several sentences, some of which may be left out. Pure.

export const sentences = (...parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' ');
