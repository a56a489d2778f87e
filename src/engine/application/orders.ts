// The job `orders`: each request appends a new order number to a list. Source: SPEC Y4, Y5.
// Boundary: knows only its replies. orderFates.ts finds out what has become of an order.
import type { Orders } from '../client/applicationState.ts';
import { tell } from '../client/said.ts';
import type { Exchange } from '../client/state.ts';
import type { Outbox } from '../kernel/process.ts';
import type { Instant } from '../kernel/time.ts';
import { splice } from '../server/keyspace/sequence.ts';
import { keySlot } from '../server/keyspace/slot.ts';
import type { Reply } from '../server/reply.ts';
import { endRequest, send } from './requests.ts';
import type { AppClient } from './requests.ts';

/** Y5. The most orders of a run. The servers keep each of them. */
export const MAX_ORDERS = 1_000_000;
/** Y4. How many names are tried for each master. A master with very few slots may get no list. */
const NAMES_PER_MASTER = 50;
const ONE_LIST = ['orders:1'] as const;

/** Y4. Returns a key for each master of a slot table: the first of orders:1, orders:2 … in one of its slots. */
function keysFor(table: Int16Array): readonly string[] {
  const masters = new Set(table);
  masters.delete(-1);
  const keys: string[] = [];
  for (let number = 1, last = masters.size * NAMES_PER_MASTER; number <= last && masters.size > 0; number++)
    if (masters.delete(table[keySlot(`orders:${number}`)] ?? -1)) keys.push(`orders:${number}`);
  return keys.length > 0 ? keys : ONE_LIST;
}

/** Returns the lists that take orders. They are chosen again when the client has refreshed its slot table. */
function currentKeys(client: AppClient, orders: Orders): readonly string[] {
  const { table, refreshing, refreshedAt, workload } = client;
  if (orders.current.keys.length === 0 || (refreshing < 0 && refreshedAt !== orders.current.at)) {
    const keys = workload.hasOneList ? ONE_LIST : keysFor(table);
    orders.current = { immutable: true, keys, at: refreshing < 0 ? refreshedAt : null };
    for (const key of orders.current.keys) orders.keys.add(key);
  }
  return orders.current.keys;
}

export function placeOrder(client: AppClient, out: Outbox): void {
  const { application } = client;
  const { orders } = application;
  if (orders.placed === MAX_ORDERS) return;
  const keys = currentKeys(client, orders);
  const key = keys[orders.placed % keys.length] ?? '';
  const order = String((orders.placed += 1));
  application.requests += 1;
  if (!send(client, ['RPUSH', key, order], true, out)) failOrder(client, order, out.now, out);
  if (orders.placed === MAX_ORDERS) tell({ type: 'ordersStopped', orders: MAX_ORDERS }, out);
}

/** The number of the order that an RPUSH places. */
export const orderOf = ({ request }: Exchange): string => request.argv[2] ?? '';

export function onPushed(client: AppClient, exchange: Exchange, reply: Reply | null, out: Outbox): void {
  if (reply === null) return failOrder(client, orderOf(exchange), exchange.askedAt, out);
  client.application.orders.confirmed += 1;
  endRequest(client, 'orders', { hasFailed: false, madeAt: exchange.askedAt }, out);
}

function failOrder(client: AppClient, order: string, madeAt: Instant, out: Outbox): void {
  const { orders } = client.application;
  orders.failed = splice(orders.failed, orders.failed.length, 0, [order]);
  endRequest(client, 'orders', { hasFailed: true, madeAt }, out);
}
