// Real programs in random runs: named connections write while servers are killed, frozen and cut off. The programs keep their own
// book of the replies, and at the end they look which keys are there. Boundary: every write has keys of its own; no real sockets.
import { create, promises, waitTotalsOf } from '../../../src/engine/index.ts';
import type { Instant, Note, Simulation } from '../../../src/engine/index.ts';
import type { Action } from '../../../src/engine/record.ts';
import type { Reply } from '../../../src/engine/server/reply.ts';
import { totalsOf } from '../../../src/runs/totals.ts';
import { summaryOf } from '../../../src/node/cli/serveReport.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import type { Chance } from '../../../src/node/cli/swarm/faults.ts';
import { oneOf } from '../runs/randomWorld.ts';

interface Command {
  readonly argv: readonly string[];
  /** The keys that exist once it has succeeded. */
  readonly keys?: readonly string[];
  /** The least time that its server needs for it, µs. */
  readonly takes?: number;
}

interface Connection {
  readonly name: string;
  readonly to: string;
  readonly unanswered: (Command & { readonly sentAt: number })[];
  /** Since when its server has not run. */
  stoppedAt: number;
  isKilled: boolean;
  /** Whether the connection has had an error since its last MULTI. */
  wasRefused?: boolean;
}

interface Book {
  readonly open: Map<number, Connection>;
  opened: number;
  keys: number;
  readonly acknowledged: (readonly string[])[];
  readonly errors: { readonly name: string; readonly kind: string }[];
  readonly impossible: string[];
}

interface Stage {
  readonly simulation: Simulation;
  readonly servers: readonly string[];
  readonly book: Book;
  readonly chance: Chance;
}

const SLEEP_US = 200_000;
const SET_BOTH = "redis.call('set', KEYS[1], 1) return redis.call('incr', KEYS[2])";
const plain = (line: string): Command => ({ argv: line.split(' ') });
const set = (key: string, value = 'v'): Command => ({ argv: ['SET', key, value], keys: [key] });

const transaction = (keys: readonly string[], last: string, takes = 0): Command[] => [
  ...['MULTI', ...keys.map((key) => `SET ${key} v`), last].map(plain),
  { argv: ['EXEC'], keys, takes },
];

/** What is sent in one piece, given two new keys of one slot. */
const pieces: readonly ((a: string, b: string) => readonly Command[])[] = [
  (a) => [set(a)],
  (a) => [set(a, 'x'.repeat(200_000))],
  (a) => Array.from({ length: 20 }, (_, i) => set(`${a}.${i}`)),
  (a, b) => [{ argv: ['MSET', a, 'v', b, 'v'], keys: [a, b] }],
  (a, b) => [{ argv: ['EVAL', SET_BOTH, '2', a, b], keys: [a, b] }],
  (a) => [plain(`EVALSHA ${'0'.repeat(40)} 1 ${a}`), plain(`GET ${a}`), plain('GET')],
  (a) => [set(a), plain(`LPUSH ${a}.none`), plain('QUIT')],
  (a, b) => transaction([a, b], `LPUSH ${a} v`),
  (a, b) => transaction([a, b], 'DEBUG SLEEP 0.2', SLEEP_US),
  (a) => [...transaction([a], 'DEBUG SLEEP 0.2', SLEEP_US), plain('QUIT')],
];

function connect({ simulation, book, chance }: Stage, to: string): number {
  const socket = ++book.opened;
  const name = oneOf(chance, ['shop', 'mail', 'queue']);
  const unanswered = [{ ...plain(`CLIENT SETNAME ${name}`), sentAt: simulation.now }];
  book.open.set(socket, { name, to, unanswered, stoppedAt: Infinity, isKilled: false });
  simulation.act({ type: 'socket', does: 'open', socket, to });
  for (const { argv } of unanswered) simulation.act({ type: 'socket', does: 'say', socket, argv });
  return socket;
}

function write(stage: Stage, to: string): void {
  const { simulation, book, chance } = stage;
  const known = [...book.open].filter(([, each]) => each.to === to).map(([socket]) => socket);
  const socket = known[chance(known.length + 1)] ?? connect(stage, to);
  // In a cluster, these tags belong to n1, n2 and n3 at first. The others get redirects.
  const own = 'bca'[(Number(to.slice(1)) - 1) % 3];
  const key = `{${chance(5) === 0 ? 'a' : own}}${++book.keys}`;
  for (const command of oneOf(chance, pieces)(key, `${key}+`)) {
    book.open.get(socket)?.unanswered.push({ ...command, sentAt: simulation.now });
    simulation.act({ type: 'socket', does: 'say', socket, argv: command.argv });
  }
  if (chance(20) > 0) return;
  simulation.act({ type: 'socket', does: 'close', socket });
  book.open.delete(socket);
}

function drawFault({ chance, servers }: Stage, id: string): Action {
  const other = oneOf(chance, ['clients', '*', ...servers]);
  return oneOf<Action>(chance, [
    ...(['kill', 'unplug', 'freeze', 'freeze', 'thaw', 'restart'] as const).map((type) => ({ type, id })),
    { type: 'cut', from: [id], to: [other], oneWay: chance(3) === 0 },
    { type: 'cut', from: [id, 'clients'], to: ['*'], oneWay: false },
  ]);
}

function hear(book: Book, note: Note): void {
  for (const each of book.open.values()) {
    if (each.to !== note.process) continue;
    // One that is still connecting may reach the new process.
    if (note.type === 'restarted' && each.unanswered[0]?.argv[0] === 'CLIENT')
      Object.assign(each, { stoppedAt: Infinity, isKilled: false });
    if (each.isKilled) continue;
    each.isKilled = note.type === 'killed' || note.type === 'unplugged';
    if (each.isKilled || note.type === 'frozen') each.stoppedAt = Math.min(each.stoppedAt, note.at);
    if (note.type === 'thawed') each.stoppedAt = Infinity;
  }
  if (note.type === 'socketClosed') book.open.delete(note.socket);
  if (note.type === 'socketReply') enter(book, note.socket, note.reply);
}

function enter({ open, acknowledged, errors, impossible }: Book, socket: number, reply: Reply): void {
  const connection = open.get(socket);
  const command = connection?.unanswered.shift();
  if (!connection || !command) return void impossible.push(`socket ${socket} has not asked`);
  if (command.argv[0] === 'MULTI') connection.wasRefused = false;
  for (const each of reply.type === 'array' ? (reply.items ?? []) : [reply]) {
    const [kind = ''] = each.type === 'error' ? each.text.split(' ') : [];
    if (['', 'MOVED', 'ASK', 'NOSCRIPT'].includes(kind) || (kind === 'EXECABORT' && !connection.wasRefused))
      continue;
    connection.wasRefused = true;
    errors.push({ name: connection.name, kind });
  }
  if (reply.type === 'error' || !command.keys) return;
  acknowledged.push(command.keys);
  if (connection.stoppedAt < command.sentAt + (command.takes ?? 0))
    impossible.push(`${connection.to} has stopped before it could answer for ${command.keys.join()}`);
}

const pass = (simulation: Simulation, us: number): void =>
  simulation.runUntil((simulation.now + us) as Instant);

function repair({ simulation, servers }: Stage): void {
  simulation.act({ type: 'heal' });
  for (const id of servers) for (const type of ['thaw', 'restart'] as const) simulation.act({ type, id });
}

function play(stage: Stage): void {
  const { simulation, servers, chance } = stage;
  for (let round = 0; round < 6; round++) {
    const id = oneOf(chance, servers.slice(0, 1 + chance(servers.length)));
    for (let step = 0; step < 12; step++) {
      if (chance(4) === 0) simulation.act(drawFault(stage, id));
      else write(stage, chance(3) === 0 ? oneOf(chance, servers) : id);
      pass(simulation, oneOf(chance, [0, 15, 100, 1000, 50_000, 50_000, 300_000, 1_500_000]));
    }
    repair(stage);
    pass(simulation, oneOf(chance, [100_000, 3_000_000]));
  }
  pass(simulation, 40_000_000);
}

function keysOfMasters({ simulation, servers }: Stage): ReadonlySet<string> {
  const replies: Reply[] = [];
  simulation.listen({
    note: (note) => {
      if (note.type === 'reply') replies.push(note.reply);
    },
  });
  const ask = (id: string, line: string): string[] => {
    simulation.act({ type: 'command', id, argv: line.split(' ') });
    pass(simulation, 100_000);
    const reply = replies.pop();
    const items = reply?.type === 'array' ? (reply.items ?? []) : [];
    return items.map((item) => (item.type === 'bulk' ? String(item.value) : ''));
  };
  return new Set(servers.flatMap((id) => (ask(id, 'ROLE')[0] === 'master' ? ask(id, 'KEYS *') : [])));
}

function stageOf(seed: number): Stage {
  const chance = chanceFrom(seed);
  const book: Book = { open: new Map(), opened: 0, keys: 0, acknowledged: [], errors: [], impossible: [] };
  const deployment = (['standalone', 'replication', 'sentinel', 'cluster'] as const)[seed % 4];
  const world = {
    deployment,
    rate: 0,
    'clients-nearby': chance(2) === 0,
    ...(deployment === 'cluster' && { 'cluster-node-timeout': 1000 }),
    ...(deployment === 'sentinel' && { 'down-after-milliseconds': 1000, 'failover-timeout': 3000 }),
    parameters: { 'enable-debug-command': 'yes', appendonly: oneOf(chance, ['yes', 'no']) },
  };
  const listener = { note: (note: Note) => hear(book, note) };
  const simulation = create(world, seed, { checkers: promises, listener });
  return { simulation, servers: simulation.survey().nodes.map(({ name }) => name), book, chance };
}

function tally(words: readonly string[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const word of words) counts[word] = (counts[word] ?? 0) + 1;
  return counts;
}

/** What Hashslot says of the run of this seed, and the same from the programs' book. */
export function programsIn(seed: number) {
  const stage = stageOf(seed);
  const { simulation, book } = stage;
  play(stage);
  const summary = summaryOf({
    ...totalsOf(simulation, simulation.survey()),
    ...waitTotalsOf(simulation.state),
  });
  const { totals, clients } = simulation.survey();
  const programs = clients.flatMap((each) => each.programs ?? []);
  const keys = keysOfMasters(stage);
  const said = {
    errors: Number(/(\d+) errors?\b/.exec(summary)?.[1]),
    lost: Number(/(\d+) lost writes?/.exec(summary)?.[1]),
    acknowledged: totals.writesAcknowledged,
    byKind: clients[0]?.errorsBy,
    byName: tally(programs.flatMap(({ name, errors }) => Array.from({ length: errors }, () => name))),
    impossible: simulation.violations().map((each) => JSON.stringify(each)),
  };
  const booked: typeof said = {
    errors: book.errors.length,
    lost: book.acknowledged.filter((own) => own.some((key) => !keys.has(key))).length,
    acknowledged: book.acknowledged.length,
    byKind: tally(book.errors.map(({ kind }) => kind)),
    byName: tally(book.errors.map(({ name }) => name)),
    impossible: [],
  };
  return { said: { ...said, impossible: [...said.impossible, ...book.impossible] }, booked };
}
