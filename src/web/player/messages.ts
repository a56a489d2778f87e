// What the element in a page and the scene in its frame say to each other, and how each reads what it hears.
// Boundary: a message is made anew from the fields of this table, so nothing else passes. Values beyond their limits are nonsense too.

/** What the page says when it hands over the port. It is the only message beside that port. */
export const GREETING = 'hashslot';

/** Returns undefined for nonsense. */
type Read<T> = (value: unknown) => T | undefined;

/** What a transcript begins with in the hash of the frame's address. Its bytes follow, as base64. */
export const TRANSCRIPT = 't1:';

export const LONGEST_TEXT = 600_000; // a link of 256 KiB, as base64
const LONGEST_S = 3600;

const text: Read<string> = (value) =>
  typeof value === 'string' && value.length <= LONGEST_TEXT ? value : undefined;
const word: Read<string> = (value) => (typeof value === 'string' && value.length <= 100 ? value : undefined);
const flag: Read<boolean> = (value) => (typeof value === 'boolean' ? value : undefined);
const within =
  (least: number, most: number): Read<number> =>
  (value) =>
    typeof value === 'number' && value >= least && value <= most ? value : undefined;
const whole: Read<number> = (value) => (Number.isSafeInteger(value) ? (value as number) : undefined);
/** Simulated time. A run that plays on may get far beyond the last instant that a page can ask for. */
const instant = within(0, 1e9);

const cueNames = ['seek', 'go', 'step', 'act', 'point', 'beat'] as const;
export type Cue = (typeof cueNames)[number];
const cue: Read<Cue> = (value) => cueNames.find((name) => name === value);

const toFrame = {
  /** Shows the scene of this query and of this run, which stands behind # in a shared link. */
  show: { query: text, run: text },
  play: {},
  pause: {},
  replay: {},
  /** Seconds. */
  seek: { at: within(0, LONGEST_S) },
  /** Simulated seconds a second. */
  speed: { speed: within(1 / 1000, 100) },
  /** A line of a transcript. The answer has the same number. */
  act: { id: whole, line: text },
  /** A command as in redis-cli, to a server or a client; `to` may be empty. The answer is a CommandReply as JSON. */
  command: { id: whole, line: text, to: word },
  link: { id: whole },
  /** From seek(), or from a link in the text. */
  cue: { id: whole, cue, value: text },
  /** The answer is all that another frame needs to go on. That frame gets it with `restore`. */
  keep: { id: whole },
  restore: { id: whole, kept: text },
  /** The page has no use for this key, which the frame has passed to it. */
  unusedKey: { key: word },
} as const;

const toPage = {
  /** The answer to the greeting. */
  hello: {},
  /** The run stands at its first moment. */
  ready: {},
  /** Seconds, and simulated seconds a second. */
  time: { at: instant, paused: flag, ended: flag, speed: within(0, 1e6) },
  /** Something happened in the run. `about` is the process that it is about, or empty. */
  note: { what: word, process: word, about: word, at: instant },
  /** A FigureState. */
  state: { json: text },
  /** `refusal` is empty when it was done. */
  answer: { id: whole, text, refusal: text },
  /** A key that the scene does not use. */
  key: {
    key: word,
    code: word,
    keyCode: whole,
    shiftKey: flag,
    ctrlKey: flag,
    altKey: flag,
    metaKey: flag,
  },
  /** No run was opened. With `isExplained`, the frame shows the mistake. */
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
  <T extends Table>(table: T) =>
  (data: unknown): MessageOf<T> | null => {
    if (typeof data !== 'object' || data === null) return null;
    const input = data as Readonly<Record<string, unknown>>;
    const { type } = input;
    if (typeof type !== 'string' || !Object.hasOwn(table, type)) return null;
    const message: Record<string, unknown> = { type };
    for (const [field, read] of Object.entries(table[type] ?? {})) {
      message[field] = read(input[field]);
      if (message[field] === undefined) return null;
    }
    return message as MessageOf<T>;
  };

/** Both return null for nonsense. */
export const readToFrame = reader(toFrame);
export const readToPage = reader(toPage);
