// A client as the server keeps it, from its connection on. Source: createClient, linkClient in networking.c.
import type { Address, ConnectionId } from '../../kernel/process';
import type { Instant } from '../../kernel/time';
import type { Connected, ServerState } from '../state';

export function createClient(
  connection: ConnectionId,
  from: Address,
  { id, now, isMaster = false }: { readonly id: number; readonly now: Instant; readonly isMaster?: boolean },
): Connected {
  return {
    connection,
    from,
    id,
    since: now,
    lastInteraction: now,
    isMaster,
    name: '',
    db: 0,
    protocol: 2,
    authenticated: false,
    readonly: false,
    asking: false,
    replies: 'on',
    lastCommand: 'NULL',
    peak: 0,
    peakSince: now,
    duration: 0,
    noEvict: false,
    noTouch: false,
    followsRedirects: false,
    libraryName: '',
    libraryVersion: '',
    requests: 0,
    bytesIn: 0,
    bytesOut: 0,
    monitor: false,
    tracking: null,
    closing: false,
    writeOffset: 0,
    transaction: null,
    hasTransacted: false,
    watching: [],
    overtaken: false,
    blocked: null,
    unread: [],
    isFatal: false,
    subscriptions: null,
    replica: null,
  };
}

/** The link to our own master is a client as well. Source: the clients of struct redisServer. */
export const countClients = ({ clients, master }: ServerState): number =>
  clients.size + (master?.state === 'connected' ? 1 : 0);

export type ClientType = 'normal' | 'master' | 'replica' | 'pubsub';

/** Source: getClientType. */
export function typeOfClient({ isMaster, replica, subscriptions }: Connected): ClientType {
  if (isMaster) return 'master';
  if (replica !== null && replica.state !== 'handshake') return 'replica';
  return subscriptions === null ? 'normal' : 'pubsub';
}
