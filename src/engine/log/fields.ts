// The fields of log messages: what each name means, and how its value is read and written.
// Boundary: a name means the same in every line. The wordings are in lines/.

/** A server or a sentinel in a sentinel's event. A master's `name` is that of its group, and a sentinel's is its id. */
export interface Instance extends NamedAddress {
  readonly role: 'master' | 'slave' | 'sentinel';
  /** The master that a replica or a sentinel belongs to. */
  readonly master?: NamedAddress;
}

interface NamedAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

interface Values {
  readonly number: number;
  /** The value of a field of the kind `word`: a text that has no blank, and is not empty. */
  readonly word: string;
  readonly text: string;
  readonly instance: Instance;
}

export type FieldKind = keyof Values;

export const fieldKinds = {
  /** The node ID of the cluster node that the line is about. */
  node: 'word',
  /** The ID of the node or sentinel that acts or reports. */
  by: 'word',
  /**
   * The name printed after `node`. Redis 8.8 has the node's human name here, usually none. Valkey 9.1 has
   * that name, or else host:port.
   */
  nodeName: 'text',
  byName: 'text',
  shard: 'word',
  /** The ID of the cluster node or sentinel that writes the line. */
  id: 'word',
  /** The id of the sentinel that gets a vote. */
  leader: 'word',
  instance: 'instance',
  /** The name by which sentinels know a master. */
  group: 'word',
  /** An address as host:port. An IPv6 host may have no brackets. */
  address: 'word',
  /** host:port of a replica, or `client id #7` if its address is no longer known. */
  replica: 'text',
  host: 'word',
  port: 'number',
  oldHost: 'word',
  oldPort: 'number',
  /** A client as CLIENT LIST shows it. A replica has `flags=S`. */
  client: 'text',
  replid: 'word',
  replid2: 'word',
  askedReplid: 'word',
  offset: 'number',
  firstOffset: 'number',
  lastOffset: 'number',
  epoch: 'number',
  currentEpoch: 'number',
  configEpoch: 'number',
  slot: 'number',
  rank: 'number',
  masterRank: 'number',
  delayMs: 'number',
  count: 'number',
  total: 'number',
  quorum: 'number',
  bytes: 'number',
  keys: 'number',
  pid: 'number',
  signal: 'number',
  /** A number of seconds, as the text that is printed, such as 0.003. */
  seconds: 'word',
  /** A date and time as ctime prints it, in the server's time zone. */
  date: 'text',
  /** The server's version number, such as 7.0.15. */
  release: 'word',
  commit: 'word',
  /** The mode in which the server runs: standalone, cluster or sentinel. */
  mode: 'word',
  file: 'text',
  folder: 'text',
  /** The error of the system or of the other server, in its words. */
  reason: 'text',
  /** A variable part of the message that nothing evaluates. */
  detail: 'text',
} as const satisfies Readonly<Record<string, FieldKind>>;

export type FieldName = keyof typeof fieldKinds;
export type FieldValue<Name extends FieldName = FieldName> = Values[(typeof fieldKinds)[Name]];

/** Parses the text of a field. Returns null if it is no value of that kind. */
export function readField(kind: FieldKind, text: string): FieldValue | null {
  switch (kind) {
    case 'number':
      return readNumber(text);
    case 'word':
      return text === '' || text.includes(' ') ? null : text;
    case 'text':
      return text;
    case 'instance':
      return readInstance(text);
  }
}

const INTEGER = /^-?\d{1,20}$/;
const readNumber = (text: string): number | null => (INTEGER.test(text) ? Number(text) : null);

/**
 * Parses an instance in a sentinel's event: `slave 127.0.0.1:7001 127.0.0.1 7001 @ mymaster 127.0.0.1 7000`.
 */
function readInstance(text: string): Instance | null {
  const words = text.split(' ', 9);
  const [role] = words;
  const own = readNamed(words, 1);
  if (own === null) return null;
  if (role === 'master') return words.length === 4 ? { role, ...own } : null;
  const master = words.length === 8 && words[4] === '@' ? readNamed(words, 5) : null;
  return master && (role === 'slave' || role === 'sentinel') ? { role, ...own, master } : null;
}

function readNamed(words: readonly string[], at: number): NamedAddress | null {
  const name = words[at];
  const host = words[at + 1];
  const port = readNumber(words[at + 2] ?? '');
  return name && host && port !== null ? { name, host, port } : null;
}

export function writeField(value: FieldValue): string {
  if (typeof value !== 'object') return String(value);
  const own = `${value.role} ${writeNamed(value)}`;
  return value.master ? `${own} @ ${writeNamed(value.master)}` : own;
}

const writeNamed = ({ name, host, port }: NamedAddress): string => `${name} ${host} ${port}`;
