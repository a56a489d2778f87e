// The message protocol between <hashslot-player> and its iframe: the schemas, their types, and their parsers.
// Boundary: a parser copies only the fields of the schema, and rejects a message with a value out of range.

/** The message with which the host page hands over the port. All other messages go through that port. */
export const GREETING = 'hashslot';

/** Validates one field of a message. Returns undefined if the value is invalid. */
type Read<T> = (value: unknown) => T | undefined;

/** The prefix of a transcript in the hash of the iframe's URL. The transcript's bytes follow, as base64. */
export const TRANSCRIPT = 't1:';

export const LONGEST_TEXT = 600_000; // a link of 256 KiB, as base64
const LONGEST_S = 3600;

const text: Read<string> = (value) =>
  typeof value === 'string' && value.length <= LONGEST_TEXT ? value : undefined;
const word: Read<string> = (value) => (typeof value === 'string' && value.length <= 100 ? value : undefined);
const flag: Read<boolean> = (value) => (typeof value === 'boolean' ? value : undefined);
const within =
  (min: number, max: number): Read<number> =>
  (value) =>
    typeof value === 'number' && value >= min && value <= max ? value : undefined;
const whole: Read<number> = (value) => (Number.isSafeInteger(value) ? (value as number) : undefined);
/** Validates a time in simulated seconds. A run that keeps playing may get far beyond the limit of a seek. */
const instant = within(0, 1e9);

const cueNames = ['seek', 'go', 'step', 'act', 'point', 'beat'] as const;
export type Cue = (typeof cueNames)[number];
const cue: Read<Cue> = (value) => cueNames.find((name) => name === value);

const toFrame = {
  /** Opens the figure with this query string. `run` is the URL's hash without `#`, as in a share link. */
  show: { query: text, run: text },
  play: {},
  pause: {},
  replay: {},
  /** Jumps to a time in simulated seconds. */
  seek: { at: within(0, LONGEST_S) },
  /** Sets the speed, in simulated seconds per real second. */
  speed: { speed: within(1 / 1000, 100) },
  /** Performs a line of a transcript. As for every request, the answer has the same `id`. */
  act: { id: whole, line: text },
  /**
   * Sends a command, written as in redis-cli, to a server or a client. `to` may be empty. The answer is a
   * CommandReply as JSON.
   */
  command: { id: whole, line: text, to: word },
  link: { id: whole },
  /** A request from seek(), a <hashslot-link> or a clicker's key. */
  cue: { id: whole, cue, value: text },
  /** Asks for the figure's saved state, which the next iframe gets with `restore`. */
  keep: { id: whole },
  restore: { id: whole, kept: text },
  /** Returns a forwarded key that the host page did not use. */
  unusedKey: { key: word },
} as const;

const toPage = {
  /** The answer to the greeting. */
  hello: {},
  /** The run has reached its first instant. */
  ready: {},
  /** The playback state. `at` is in simulated seconds, and `speed` in simulated seconds per real second. */
  time: { at: instant, paused: flag, ended: flag, speed: within(0, 1e6) },
  /** Something happened in the run. `about` is the process that it is about, or empty. */
  note: { what: word, process: word, about: word, at: instant },
  /** A FigureState as JSON. */
  state: { json: text },
  /** The answer to a request. `refusal` is empty if it succeeded. */
  answer: { id: whole, text, refusal: text },
  /** A key press that is forwarded to the host page. */
  key: {
    key: word,
    code: word,
    keyCode: whole,
    shiftKey: flag,
    ctrlKey: flag,
    altKey: flag,
    metaKey: flag,
  },
  /** No run was opened. If `isExplained` is set, the iframe shows the mistake itself. */
  refused: { reason: text, isExplained: flag },
  error: { reason: text },
} as const;

type Table = Readonly<Record<string, Readonly<Record<string, Read<unknown>>>>>;
type MessageOf<T extends Table> = {
  readonly [Type in keyof T]: { readonly type: Type } & {
    readonly [Field in keyof T[Type]]: Exclude<ReturnType<T[Type][Field]>, undefined>;
  };
}[keyof T];

export type ToFrame = MessageOf<typeof toFrame>;
export type ToPage = MessageOf<typeof toPage>;

const reader =
  <T extends Table>(schema: T) =>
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
export const readToFrame = reader(toFrame);
export const readToPage = reader(toPage);
