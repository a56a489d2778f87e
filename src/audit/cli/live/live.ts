// Asks a live server for its deployment, with commands that only read. docs/reference/audit.md lists them.
// Boundary: one connection, and the text that redis-cli would have printed. No message contains a password.
import { formatReply } from '../../../runs/rediscli/index.ts';
import type { Reply } from '../../../runs/rediscli/index.ts';
import { UsageError } from '../../../node/cli/options.ts';
import { connectTo } from './connection.ts';
import type { Connection } from './connection.ts';
import { clusterParameters, serverParameters } from './parameters.ts';
import type { ConnectionTarget } from './place.ts';

export interface ServerPrintout {
  readonly name: string;
  readonly text: string;
  /** Each command that the server has refused, with its reason. */
  readonly refused: readonly string[];
}

interface Dialogue {
  readonly connection: Connection;
  readonly hasPassword: boolean;
  /** Each command with its reply, as redis-cli prints them. */
  readonly texts: string[];
  readonly refused: string[];
}

export async function readLive(place: ConnectionTarget): Promise<ServerPrintout> {
  const connection = await connectTo(place);
  try {
    const dialogue: Dialogue = { connection, hasPassword: place.password !== null, texts: [], refused: [] };
    const isKnown = await askAll(dialogue, place.master);
    const { refused } = dialogue;
    if (!isKnown)
      throw new UsageError(`${connection.name} refuses to list its servers: ${refused.join('; ')}`);
    return { name: connection.name, text: withPrompts(dialogue), refused };
  } finally {
    connection.close();
  }
}

/**
 * Asks a server all that its kind can tell, and returns false if no reply names the servers. Without INFO,
 * its kind shows in the commands that it answers.
 */
async function askAll(dialogue: Dialogue, master: string | null): Promise<boolean> {
  const info = await ask(dialogue, ['INFO']);
  if (!info) return (await askCluster(dialogue)) || askSentinel(dialogue, master);
  const text = textOf(info);
  const mode = /^(?:redis|server)_mode:(\w+)/m.exec(text)?.[1];
  if (mode === 'sentinel') {
    // The rest of its INFO is about all the masters that it watches.
    const version = text.match(/^(?:(?:redis|valkey)_version|(?:redis|server)_mode|server_name):.*/gm) ?? [];
    record(dialogue, ['INFO', 'server'], { type: 'bulk', value: version.join('\n') });
    return askSentinel(dialogue, master);
  }
  record(dialogue, ['INFO'], info);
  if (mode === 'cluster' || /^cluster_enabled:1/m.test(text)) return askCluster(dialogue);
  await askParameters(dialogue, serverParameters);
  return true;
}

async function askCluster(dialogue: Dialogue): Promise<boolean> {
  const hasNodes = await collect(dialogue, ['CLUSTER', 'NODES']);
  const hasShards = await collect(dialogue, ['CLUSTER', 'SHARDS']);
  if (!hasNodes && !hasShards && !(await collect(dialogue, ['CLUSTER', 'SLOTS']))) return false;
  await collect(dialogue, ['CLUSTER', 'INFO']);
  await askParameters(dialogue, [...clusterParameters, ...serverParameters]);
  return true;
}

/**
 * Reads parameters with CONFIG GET, one at a time as Redis 6 needs. An unknown name gets an empty reply, and
 * is tried again with `slave`, as before Redis 5.
 */
async function askParameters(dialogue: Dialogue, names: readonly string[]): Promise<void> {
  const items: Reply[] = [];
  parameters: for (const name of names)
    for (const spelling of new Set([name, name.replace(/replica(?!tion)/, 'slave')])) {
      const reply = await ask(dialogue, ['CONFIG', 'GET', spelling]);
      // Hosted servers often refuse CONFIG altogether.
      if (!reply && /NOPERM|unknown command/.test(dialogue.refused.at(-1) ?? '')) break parameters;
      items.push(...itemsOf(reply));
      if (!reply || itemsOf(reply).length > 0) break;
    }
  // Protected mode refuses other hosts only without a password. Being let in shows that there is none, without asking for it.
  if (!dialogue.hasPassword && items.some((item) => textOf(item) === 'protected-mode'))
    items.push({ type: 'bulk', value: 'requirepass' }, { type: 'bulk', value: '' });
  if (items.length > 0) record(dialogue, ['CONFIG', 'GET', '*'], { type: 'array', items });
  // Sentinels need CONFIG to promote a replica.
  else if (/^CONFIG .*unknown command/.test(dialogue.refused.at(-1) ?? ''))
    record(dialogue, ['CONFIG', 'GET', '*'], { type: 'error', text: "ERR unknown command 'CONFIG'" });
}

async function askSentinel(dialogue: Dialogue, wanted: string | null): Promise<boolean> {
  const { connection } = dialogue;
  const masters = await ask(dialogue, ['SENTINEL', 'MASTERS']);
  if (!masters) return false;
  const names = itemsOf(masters).map((master) => textOf(itemsOf(master)[1]));
  const name = wanted ?? names[0];
  const master = itemsOf(masters)[names.indexOf(name ?? '')];
  if (name === undefined || !master || (wanted === null && names.length > 1))
    throw new UsageError(
      `${connection.name} watches ${names.join(', ') || 'nobody'}; choose a master with redis://HOST:PORT/NAME`,
    );
  record(dialogue, ['SENTINEL', 'MASTER', name], master);
  await collect(dialogue, ['SENTINEL', 'REPLICAS', name]);
  const isListed = await collect(dialogue, ['SENTINEL', 'SENTINELS', name]);
  // Through a tunnel, the sentinel's own address stays unknown.
  const isTunnel = isLoopback(connection.ip) && !isLoopback(textOf(itemsOf(master)[3]));
  if (isListed && !isTunnel) dialogue.texts.push(`SENTINEL SENTINELS ${name}\n${ownRecord(connection)}`);
  return true;
}

const isLoopback = (host: string): boolean => /^(?:127\.|::1$|localhost$)/.test(host);

/** Prints an entry of SENTINEL SENTINELS for the asked sentinel, which lists only the others. */
function ownRecord({ name, ip, port }: Connection): string {
  const pairs = ['name', name, 'ip', ip, 'port', String(port), 'flags', 'sentinel'];
  return pairs.map((word, i) => `${i + 1}) "${word}"`).join('\n');
}

const itemsOf = (reply: Reply | null): readonly Reply[] =>
  reply?.type === 'array' ? (reply.items ?? []) : [];
const textOf = (reply: Reply | undefined): string => (reply?.type === 'bulk' ? (reply.value ?? '') : '');

/** Sends a command, and returns null if the server refuses it. Throws if it refuses the whole connection. */
async function ask({ connection, refused }: Dialogue, argv: readonly string[]): Promise<Reply | null> {
  const reply = await connection.ask(argv);
  if (reply.type !== 'error') return reply;
  const refusal = `${argv.join(' ')}: ${reply.text.replace(/^NOPERM User \S+/, 'NOPERM this user').trim()}`;
  if (/^(?:NOAUTH|DENIED|ERR max number of clients)/.test(reply.text))
    throw new UsageError(`${connection.name}: ${refusal}`);
  refused.push(refusal);
  return null;
}

async function collect(dialogue: Dialogue, argv: readonly string[]): Promise<boolean> {
  const reply = await ask(dialogue, argv);
  if (reply) record(dialogue, argv, reply);
  return reply !== null;
}

function record({ texts }: Dialogue, argv: readonly string[], reply: Reply): void {
  texts.push(`${argv.join(' ')}\n${reply.type === 'bulk' ? textOf(reply) : formatReply(reply, argv)}`);
}

/**
 * Joins the replies into one text with redis-cli's prompts, which say whose settings these are. Behind a
 * tunnel, a node has another address than the dialled one. The first prompt has the dialled name, which may
 * show a provider.
 */
function withPrompts({ connection: { name, ip, port }, texts }: Dialogue): string {
  const myself = /^[\da-f]{40} ([^\s@,]+):(\d+)\S* myself/m.exec(texts.join('\n'));
  const [, host = ip, ownPort = port] = myself ?? [];
  const prompt = `${host.includes(':') ? `[${host}]` : host}:${ownPort}> `;
  return [`${name}> PING`, ...texts.map((text) => prompt + text)].join('\n');
}
