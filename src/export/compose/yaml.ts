// Texts in YAML, as Docker Compose reads them. Boundary: single values; index.ts knows the file.

/** JSON escapes the other control characters. YAML allows these only in writing, too. */
const unprintable = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

const escaped = (sign: string): string => String.raw`\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Half of a surrogate pair is no character. */
const whole = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd');

/** Any text, on one line. */
export const quoted = (text: string): string => JSON.stringify(whole(text)).replaceAll(unprintable, escaped);

/** The same where Compose would put a variable in the place of `$NAME`. */
export const literal = (text: string): string => quoted(text.replaceAll('$', '$$$$'));

/** Any text as a comment of one line. */
export const comment = (text: string): string =>
  `# ${whole(text)
    .replaceAll(/\p{Control}/gu, ' ')
    .replaceAll(unprintable, ' ')}`;

export const list = (items: readonly string[]): string => `[${items.join(', ')}]`;

/** A name that YAML could take for a number or for `no` is quoted. */
export const key = (name: string): string => (/^[a-z]+[-_]?\d+$/.test(name) ? name : quoted(name));
