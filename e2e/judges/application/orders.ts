// Counts confirmed, lost and doubled orders from the client's replies and the servers' lists.
// Boundary: reads none of the application's own counters.
import type { Duration, Instant, Simulation } from '../../../src/engine/index.ts';
import type { Message } from '../../../src/engine/kernel/process.ts';
import { processAtIndex } from '../../../src/engine/kernel/state.ts';
import type { ServerProcess } from '../../../src/engine/server/index.ts';
import { databaseAt, entriesIn } from '../../../src/engine/server/keyspace/dataset.ts';
import { itemsOf } from '../../../src/engine/server/keyspace/sequence.ts';
import type { ReplyMessage } from '../../../src/engine/server/messages.ts';
import { chanceFrom } from '../../../src/node/cli/swarm/faults.ts';
import { actionOf, randomRun } from '../runs/randomRun.ts';
import type { RandomRun } from '../runs/randomRun.ts';
import { oneOf } from '../runs/randomWorld.ts';

/** The lists of orders in a server's memory, by key. */
export function listsAt({ state }: Simulation, index: number): Map<string, string[]> {
  const { dataset } = (processAtIndex(state, index).state as ServerProcess).server;
  return new Map(
    entriesIn(databaseAt(dataset, 0)).flatMap(({ key, value }) =>
      key.startsWith('orders:') && typeof value === 'object' && value.type === 'list'
        ? [[key, itemsOf(value.items)] as const]
        : [],
    ),
  );
}

/** Returns a set that gets each order whose reply the workload has accepted. RPUSH replies with the order's place. */
export function watchReplies({
  simulation,
  tap,
}: Pick<RandomRun, 'simulation' | 'tap'>): ReadonlySet<string> {
  const confirmed = new Set<string>();
  const orders = new Map<Message, string | undefined>();
  let handled: Message | null = null;
  tap?.({
    flight({ from, to, message }) {
      if (simulation.processes[to] !== 'w1' || message.kind !== 'reply') return;
      const { reply, aside } = message as ReplyMessage;
      if (aside.write && reply.type === 'integer')
        orders.set(message, listsAt(simulation, from).get(aside.write.key)?.[reply.value - 1]);
    },
    handling: (_, input) => void (handled = input?.type === 'message' ? input.message : null),
    note({ type, process }) {
      const order = type === 'writeAcknowledged' && process === 'w1' && handled && orders.get(handled);
      if (order) confirmed.add(order);
    },
  });
  return confirmed;
}

const wait = (simulation: Simulation, seconds: number): void =>
  simulation.runUntil((simulation.now + seconds * 1_000_000) as Instant);

/** Loses the replies of a master for a moment before it dies, which random faults rarely do. */
function loseReplies(simulation: Simulation): void {
  const master = simulation.survey().nodes.find(({ role }) => role === 'master')?.name ?? 'n1';
  simulation.act(actionOf(`cut ${master} -> w1`));
  wait(simulation, 0.4);
  simulation.act(actionOf(`kill ${master}`));
  simulation.act(actionOf('heal'));
}

/** Stops the orders, and repairs the world, so that every copy of a list is in some server's memory. */
function settle(simulation: Simulation): void {
  for (const line of ['workload rate=0', 'chaos rate=0', 'heal']) simulation.act(actionOf(line));
  for (const { name } of simulation.survey().nodes)
    for (const verb of ['thaw', 'restart']) simulation.act(actionOf(`${verb} ${name}`));
  wait(simulation, 40);
}

export function countsIn(simulation: Simulation, confirmed: ReadonlySet<string>) {
  const { nodes } = simulation.survey();
  const lists = nodes.flatMap(({ index }) => [...listsAt(simulation, index).values()]);
  const kept = new Set(lists.flat());
  const doubled = lists.map((list) => new Set(list.filter((order, at) => list.indexOf(order) < at)));
  return {
    ordersConfirmed: confirmed.size,
    ordersLost: [...confirmed].filter((order) => !kept.has(order)).length,
    ordersDoubled: new Set(doubled.flatMap((orders) => [...orders])).size,
  };
}

/** Plays the random run of a seed with orders. Returns what the application says, and what this judge counts. */
export function judgeOrders(seed: number) {
  const chance = chanceFrom(seed ^ 0x0de5);
  const run = randomRun(seed, {
    config: {
      app: 'orders',
      rate: 12,
      'client-timeout': (oneOf(chance, [1, 8, 8]) * 1_000_000) as Duration,
      'client-retry': chance(4) > 0,
      'client-discovery': oneOf(chance, ['auto', 'auto', 'fixed']),
    },
  });
  const { simulation } = run;
  const confirmed = watchReplies(run);
  while (simulation.now < 900_000 && run.step(900_000));
  if (chance(2) === 0) loseReplies(simulation);
  while (run.step(Infinity));
  settle(simulation);
  const said = simulation.survey().totals.app;
  simulation.restore(simulation.checkpoint());
  return { said, saidAfterRestore: simulation.survey().totals.app, counted: countsIn(simulation, confirmed) };
}
