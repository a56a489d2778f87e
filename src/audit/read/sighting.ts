// What one text says about one server, sentinel or setting, before all texts are put together.
// Boundary: types and small checks of single words. The readers make these, merge.ts joins them.
import type { Migration } from './parsers/migration';
import type {
  IgnoredFact,
  Range,
  Server,
  Settings,
  SourceName,
  Symptom,
  UnreadReason,
  Watched,
} from './topology';

/** A server as a text refers to it: by its node id, by the run id of its process, or by its address. */
export type Reference = { readonly id: string } | { readonly runId: string } | HostAndPort;

export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

export const keyOf = ({ host, port }: HostAndPort): string => `${host} ${port}`;
export const isSame = (one: HostAndPort, other: HostAndPort): boolean => keyOf(one) === keyOf(other);

/** Null stands for what the text does not say. */
export interface Sighting {
  readonly line: number;
  readonly id: string | null;
  /** Of the process: it changes with each start. An INFO without one gets a mark of its own here. */
  readonly runId: string | null;
  /** An ip or a host name, or '' if the text has none. */
  readonly host: string;
  readonly port: number;
  readonly busPort: number | null;
  readonly hostname: string | null;
  readonly role: Server['role'] | null;
  readonly master: Reference | null;
  readonly slots: readonly Range[] | null;
  readonly epoch: number | null;
  readonly state: Server['state'];
  /** Only in a line of CLUSTER NODES: the later of ping-sent and pong-recv. */
  readonly heardAtMs?: number;
  /** Only in SENTINEL replicas, while the link is down. */
  readonly linkDownMs?: number | undefined;
  /** Only in SENTINEL replicas of the leader of a failover. `attaching`: reconf_sent or reconf_inprog. */
  readonly failoverFlag?: 'promoted' | 'attaching';
  /** Only in CLUSTER SHARDS: a replica is called loading, and its master has written nothing yet. */
  readonly mayBeLoading?: true;
  /** Only in CLUSTER SHARDS: the shard has several online masters, so whose slots and replicas they are is a guess. */
  readonly isOwnerGuessed?: true;
  /** The flag `noaddr`, which `state` hides behind `fail`. */
  readonly hasNoAddress?: true;
  /** Only in CLUSTER NODES: a replica with `-` for its master. */
  readonly isMasterForgotten?: true;
  /** Only in a failed connection: it is taken for a replica that the sentinels count. */
  readonly isOnlyRefused?: true;
  readonly migrating: readonly SeenOpenSlot[];
  readonly importing: readonly SeenOpenSlot[];
  readonly offset: number | null;
  /** The server says this about itself, so it outweighs what others say. */
  readonly isOwn: boolean;
  /** A sentinel gets replies from it, and they are errors. */
  readonly answersErrors?: true;
  /** From a file, which may be older than the other texts. */
  readonly isSaved: boolean;
  readonly link: Server['link'];
  readonly settings: Settings;
  readonly zone: string | null;
  /** The name under which sentinels watch it or its master. */
  readonly group: string | null;
  /** The prompt or title above. */
  readonly askedAs: Owner | null;
}

export interface SeenOpenSlot {
  readonly slot: number;
  readonly id: string;
  readonly isAtReplica?: true;
}

/** One INFO. Whose it is can depend on all other texts. */
export interface Info {
  readonly line: number;
  /** From a title or prompt above. */
  readonly owner: Owner | null;
  readonly fields: ReadonlyMap<string, string>;
  /** The INFO has the heading of the keyspace, below which an empty server prints nothing. */
  readonly hasKeyspace?: true;
}

export interface Owner {
  readonly host: string;
  readonly port: number | null;
}

export interface Pod {
  readonly name: string;
  readonly ip: string;
  readonly node: string | null;
  /** Of its node. */
  readonly zone?: string | null;
  readonly state: 'ready' | 'notReady' | 'stopped';
  /** One container has failed and another is ready. The list does not say which is the server. */
  readonly isPartlyUp?: true;
}

export interface KubeNode {
  readonly name: string;
  readonly zone: string | null;
  readonly isReady: boolean;
}

/** A line of redis.conf or sentinel.conf. */
export interface Directive {
  readonly line: number;
  readonly name: string;
  readonly args: readonly string[];
  /** A comment follows the values. */
  readonly hasComment?: true;
}

export type Scanned =
  | { readonly type: 'source'; readonly source: SourceName }
  | { readonly type: 'server'; readonly seen: Sighting }
  | { readonly type: 'info'; readonly info: Info }
  | (HostAndPort & {
      readonly type: 'sentinel';
      readonly line: number;
      readonly runId: string | null;
      readonly isDown: boolean;
      /** The age of its last hello message. */
      readonly helloMs?: number | null;
      /** It has sent one since it last answered a ping, so it runs. */
      readonly isHeard?: boolean;
      readonly group: string | null;
    })
  | {
      readonly type: 'watched';
      readonly watched: Watched;
      readonly master: HostAndPort | null;
      readonly epoch: number | null;
      /** How many watch this master, with the one that was asked. */
      readonly sentinels: number | null;
      readonly owner: Owner | null;
      /** The sentinel's own address, as far as its file has it. Null in a reply. */
      readonly self: HostAndPort | null;
      /** The reply lists all masters of this sentinel. */
      readonly isOfAll?: boolean;
      readonly downForMs?: number | null;
      /** The master answers pings, and has `role-reported slave`. */
      readonly reportsReplica?: boolean;
      /** Only with the flag failover_in_progress. */
      readonly failoverState?: string | undefined;
    }
  | {
      readonly type: 'settings';
      readonly line: number;
      readonly owner: Owner | null;
      readonly settings: Settings;
      readonly isFile: boolean;
    }
  /** Each is named by its option, without the word `sentinel`. */
  | {
      readonly type: 'sentinelFile';
      readonly directives: readonly Directive[];
      readonly owner?: Owner | null;
    }
  /** Of a file. */
  | { readonly type: 'symptom'; readonly symptom: Symptom }
  /** An error reply. The command is in lower case. */
  | {
      readonly type: 'unknownCommand';
      readonly line: number;
      readonly command: string;
      readonly owner: Owner | null;
    }
  /** A reply to DBSIZE. */
  | {
      readonly type: 'keyCount';
      readonly line: number;
      readonly owner: Owner | null;
      readonly database: number;
      readonly keys: number;
    }
  /** `from` and `to` are node ids, or ''. `isOfStarter`: the end that has begun it says so. */
  | {
      readonly type: 'migration';
      readonly task: Pick<Migration, 'slots' | 'starter'> & {
        readonly id: string;
        readonly from: string;
        readonly to: string;
        readonly isOfStarter: boolean;
        readonly state: 'running' | 'done' | 'cancelled' | 'failed';
      };
    }
  | { readonly type: 'pod'; readonly line: number; readonly pod: Pod }
  | { readonly type: 'kubeNode'; readonly line: number; readonly node: KubeNode }
  /** A prompt, a title or a sentence. headings.ts leaves of it the host that is `named`. */
  | { readonly type: 'heading'; readonly text: string }
  | { readonly type: 'named'; readonly host: string }
  | { readonly type: 'ignored'; readonly fact: IgnoredFact }
  | { readonly type: 'cluster' }
  | { readonly type: 'log' }
  | { readonly type: 'unread'; readonly line: number; readonly why: UnreadReason };

export const allOf = <Type extends Scanned['type']>(found: readonly Scanned[], type: Type) =>
  found.filter((item): item is Extract<Scanned, { type: Type }> => item.type === type);

/** What a reader took: the findings, and the index of the first line or word after them. */
export interface Taken {
  readonly next: number;
  readonly found: readonly Scanned[];
}

const nothingKnown = {
  id: null,
  runId: null,
  host: '',
  port: 0,
  busPort: null,
  hostname: null,
  role: null,
  master: null,
  slots: null,
  epoch: null,
  state: 'ok',
  migrating: [],
  importing: [],
  offset: null,
  isOwn: false,
  isSaved: false,
  link: null,
  settings: {},
  zone: null,
  group: null,
  askedAs: null,
} as const;

export const sighting = (line: number, known: Partial<Sighting>): Sighting => ({
  ...nothingKnown,
  ...known,
  line,
});

const LAST_SLOT = 16_383;

export const isId = (word: string): boolean => /^[0-9a-f]{40}$/.test(word);

/** Null if the word is no whole number, or too large to be exact. */
export function toCount(word: string | undefined): number | null {
  return word !== undefined && /^\d{1,15}$/.test(word) ? Number(word) : null;
}

export function toPort(word: string | undefined): number | null {
  const port = toCount(word);
  return port !== null && port <= 65_535 ? port : null;
}

/** Null if these are no slots from a lower one to a higher one. */
export function toRange(first: string | undefined, last: string | undefined): Range | null {
  const from = toCount(first);
  const to = toCount(last);
  return from !== null && to !== null && from <= to && to <= LAST_SLOT ? [from, to] : null;
}

/** An ip of either kind. A host name has another letter than a to f, and no colon. */
export const isIp = (host: string): boolean =>
  /^\d+(?:\.\d+){3}$/.test(host) || (host.includes(':') && !isMask(host));

export const isHost = (word: string): boolean =>
  word.length <= 255 &&
  ((/^[\w.-]+$/.test(word) && /[a-z\d]/i.test(word)) ||
    /^[\da-f.]*:[\da-f:.%\w]*$/i.test(word) ||
    (isMask(word) && /^[\w.:*<>[\]{}$-]+$/.test(word)));

/** What people write in the place of an address: <host-0>, [redacted], ***, 10.0.*.*, x.x.x.x. */
export const isMask = (host: string): boolean =>
  /[*<[{]|^(?:redacted|masked|hidden|removed|ip|x+)$|^(?=.*x)[\dx]{1,4}(?:\.[\dx]{1,4}){3}$|(?:^|:)x+:|:x+$/i.test(
    host,
  );

export const isLocal = (host: string): boolean => /^(?:127\.|::1$|localhost$)/.test(host);

/** cache-0 of cache-0.cache-headless.shop.svc. An ip stays whole. */
export const firstLabel = (host: string): string => (isIp(host) ? host : (host.split('.', 1)[0] ?? ''));
