// `--from redis://host:port`: asks a live server for its deployment, with commands that only read. docs/study.md lists them.
// Boundary: one connection, and the text that redis-cli would have printed. No message contains a password.
import { formatReply } from '../../../runs/rediscli';
import type { Reply } from '../../../runs/rediscli';
import { UsageError } from '../options';
import { connectTo } from './connection';
import type { Connection } from './connection';
import type { Arguments } from '../options';
import { placeIn } from './place';

/** What decides how a failover goes. Older servers know some of them by other names, and answer with nothing. */
const parameters: readonly string[] = [
  'cluster-node-timeout',
  'cluster-replica-validity-factor',
  'cluster-slave-validity-factor',
  'cluster-require-full-coverage',
  'cluster-replica-no-failover',
  'cluster-allow-replica-migration',
  'cluster-migration-barrier',
  'repl-ping-replica-period',
  'min-replicas-to-write',
  'min-replicas-max-lag',
];

export interface Printed {
  readonly name: string;
  readonly text: string;
}

export async function readLive(url: string, args: Arguments): Promise<Printed> {
  const place = placeIn(url, args);
  const connection = await connectTo(place);
  try {
    const mode = /^redis_mode:(\w+)/m.exec(textOf(await need(connection, ['INFO', 'server'])))?.[1];
    const text =
      mode === 'sentinel' ? await askSentinel(connection, place.master) : await askServer(connection, mode);
    return { name: connection.name, text };
  } finally {
    connection.close();
  }
}

async function askServer(connection: Connection, mode: string | undefined): Promise<string> {
  const question = mode === 'cluster' ? ['CLUSTER', 'NODES'] : ['INFO', 'replication'];
  const texts = [print(connection, question, await need(connection, question))];
  for (const parameter of parameters) {
    const argv = ['CONFIG', 'GET', parameter];
    const reply = await connection.ask(argv);
    // Hosted servers often refuse CONFIG. Redis's defaults then count.
    if (reply.type === 'error') break;
    if (reply.type === 'array' && reply.items?.length === 2) texts.push(print(connection, argv, reply));
  }
  return texts.join('\n');
}

async function askSentinel(connection: Connection, wanted: string | null): Promise<string> {
  const masters = await need(connection, ['SENTINEL', 'MASTERS']);
  const names = (masters.type === 'array' ? (masters.items ?? []) : []).map(firstValue);
  const master = wanted ?? names[0];
  if (master === undefined || !names.includes(master) || (wanted === null && names.length > 1))
    throw new UsageError(
      `${connection.name} watches ${names.join(', ') || 'nobody'}; choose a master with redis://HOST:PORT/NAME`,
    );
  const texts: string[] = [];
  for (const what of ['MASTER', 'REPLICAS', 'SENTINELS']) {
    const argv = ['SENTINEL', what, master];
    texts.push(print(connection, argv, await need(connection, argv)));
  }
  return [...texts, ownRecord(connection)].join('\n');
}

/** A sentinel lists the others only. */
function ownRecord({ name, ip, port }: Connection): string {
  const pairs = ['name', name, 'ip', ip, 'port', String(port), 'flags', 'sentinel'];
  return pairs.map((word, i) => `${i + 1}) "${word}"`).join('\n');
}

const firstValue = (record: Reply): string => {
  const value = record.type === 'array' ? record.items?.[1] : null;
  return value?.type === 'bulk' ? (value.value ?? '') : '';
};

const textOf = (reply: Reply): string => (reply.type === 'bulk' ? (reply.value ?? '') : '');

async function need(connection: Connection, argv: readonly string[]): Promise<Reply> {
  const reply = await connection.ask(argv);
  if (reply.type === 'error') throw new UsageError(`${connection.name}: ${argv.join(' ')}: ${reply.text}`);
  return reply;
}

/** The prompt says which server `myself` is. */
function print({ ip, port }: Connection, argv: readonly string[], reply: Reply): string {
  const text = reply.type === 'bulk' ? textOf(reply) : formatReply(reply, argv);
  return `${ip}:${port}> ${argv.join(' ')}\n${text}`;
}
