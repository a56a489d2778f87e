// Texts in YAML, as Docker Compose reads them. Boundary: single values; index.ts knows the file.

/** Matches characters that YAML allows only as escapes, but that JSON does not escape. */
const unprintable = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

const escaped = (sign: string): string => String.raw`\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Replaces each lone surrogate, which is not a character, by U+FFFD. */
const whole = (text: string): string => text.replace(/\p{Surrogate}/gu, '\ufffd');

/** Quotes any text as a YAML string on one line. */
export const quoted = (text: string): string => JSON.stringify(whole(text)).replaceAll(unprintable, escaped);

/** Quotes a text, and doubles each `$`, so that Compose does not substitute a variable. */
export const literal = (text: string): string => quoted(text.replaceAll('$', '$$$$'));

/** Any text as a comment of one line. */
export const comment = (text: string): string =>
  `# ${whole(text)
    .replaceAll(/\p{Control}/gu, ' ')
    .replaceAll(unprintable, ' ')}`;

/** Prints a name as a YAML key. It is quoted if YAML could take it for a number or for `no`. */
export const key = (name: string): string => (/^[a-z]+[-_]?\d+$/.test(name) ? name : quoted(name));
