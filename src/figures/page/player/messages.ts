// The message protocol between <hashslot-player> and its iframe: the schemas, their types, and their parsers.
// Boundary: a parser copies only the fields of the schema, and rejects a message with a value out of range.

/** The message with which the host page hands over the port. All other messages go through that port. */
export const GREETING = 'hashslot';

/** Validates one field of a message. Returns undefined if the value is invalid. */
type FieldParser<T> = (value: unknown) => T | undefined;

/** The prefix of a transcript in the hash of the iframe's URL. The transcript's bytes follow, as base64. */
export const TRANSCRIPT_HASH_PREFIX = 't1:';

export const MAX_MESSAGE_TEXT_LENGTH = 600_000; // a link of 256 KiB, as base64
const MAX_SEEK_SECONDS = 3600;
/** The most steps that a figure without marks takes in a slide deck. */
export const MAX_DECK_STEPS = 40;

const text: FieldParser<string> = (value) =>
  typeof value === 'string' && value.length <= MAX_MESSAGE_TEXT_LENGTH ? value : undefined;
const word: FieldParser<string> = (value) =>
  typeof value === 'string' && value.length <= 100 ? value : undefined;
const flag: FieldParser<boolean> = (value) => (typeof value === 'boolean' ? value : undefined);
const numberBetween =
  (min: number, max: number): FieldParser<number> =>
  (value) =>
    typeof value === 'number' && value >= min && value <= max ? value : undefined;
const integer: FieldParser<number> = (value) => (Number.isSafeInteger(value) ? (value as number) : undefined);
/** Validates a time in simulated seconds. A run that keeps playing may get far beyond the limit of a seek. */
const instant = numberBetween(0, 1e9);

const cueNames = ['seek', 'go', 'step', 'act', 'point', 'beat', 'deck'] as const;
export type Cue = (typeof cueNames)[number];
const cue: FieldParser<Cue> = (value) => cueNames.find((name) => name === value);

const toIframeSchema = {
  /** Opens the figure with this query string. `run` is the URL's hash without `#`, as in a share link. */
  show: { query: text, run: text },
  play: {},
  pause: {},
  replay: {},
  /** Jumps to a time in simulated seconds. */
  seek: { at: numberBetween(0, MAX_SEEK_SECONDS) },
  /** Sets the speed, in simulated seconds per real second. */
  speed: { speed: numberBetween(1 / 1000, 100) },
  /** Performs a line of a transcript. As for every request, the answer has the same `id`. */
  act: { id: integer, line: text },
  /**
   * Sends a command, written as in redis-cli, to a server or a client. `to` may be empty. The answer is a
   * CommandReply as JSON.
   */
  command: { id: integer, line: text, to: word },
  link: { id: integer },
  /** A request from seek(), a <hashslot-link>, a clicker's key or a slide deck. */
  cue: { id: integer, cue, value: text },
  /** Asks for the figure's saved state, which the next iframe gets with `restore`. */
  keep: { id: integer },
  restore: { id: integer, kept: text },
  /** Returns a forwarded key that the host page did not use. */
  unusedKey: { key: word },
} as const;

const toHostSchema = {
  /** The answer to the greeting. */
  hello: {},
  /** The run has reached its first instant. */
  ready: {},
  /** The playback state. `at` is in simulated seconds, and `speed` in simulated seconds per real second. */
  time: { at: instant, paused: flag, ended: flag, speed: numberBetween(0, 1e6) },
  /** Something happened in the run. `about` is the process that it is about, or empty. */
  note: { what: word, process: word, about: word, at: instant },
  /** A FigureState as JSON. */
  state: { json: text },
  /** The answer to a request. `refusal` is empty if it succeeded. */
  answer: { id: integer, text, refusal: text },
  /** A key press that is forwarded to the host page. */
  key: {
    key: word,
    code: word,
    keyCode: integer,
    shiftKey: flag,
    ctrlKey: flag,
    altKey: flag,
    metaKey: flag,
  },
  /** No run was opened. If `isExplained` is set, the iframe shows the mistake itself. */
  refused: { reason: text, isExplained: flag },
  error: { reason: text },
} as const;

type MessageSchema = Readonly<Record<string, Readonly<Record<string, FieldParser<unknown>>>>>;
type MessageOf<T extends MessageSchema> = {
  readonly [Type in keyof T]: { readonly type: Type } & {
    readonly [Field in keyof T[Type]]: Exclude<ReturnType<T[Type][Field]>, undefined>;
  };
}[keyof T];

export type MessageToIframe = MessageOf<typeof toIframeSchema>;
export type MessageToHost = MessageOf<typeof toHostSchema>;

const createParser =
  <T extends MessageSchema>(schema: T) =>
  (data: unknown): MessageOf<T> | null => {
    if (typeof data !== 'object' || data === null) return null;
    const input = data as Readonly<Record<string, unknown>>;
    const { type } = input;
    if (typeof type !== 'string' || !Object.hasOwn(schema, type)) return null;
    const message: Record<string, unknown> = { type };
    for (const [field, read] of Object.entries(schema[type] ?? {})) {
      message[field] = read(input[field]);
      if (message[field] === undefined) return null;
    }
    return message as MessageOf<T>;
  };

/** Parses a message to the iframe. Like the parser below, it returns null for an invalid one. */
export const parseMessageToIframe = createParser(toIframeSchema);
export const parseMessageToHost = createParser(toHostSchema);
