// Clients in the picture, in English.
import type { ClientTexts } from '../texts/stage/clients.ts';

export const clients: ClientTexts = {
  cli: 'redis-cli',
  app: 'my app',
  unnamed: 'client',
  from: (reply, server) => `${reply} from ${server}`,
  gets: (message) => `gets ${message}`,
  holdsLock: 'holds the lock',
  lostLock: (client) => `lost, but ${client} does not know`,
  table: 'its slot table',
  stale: (server) => `${server}: old`,
  streams: { reads: 'reads', writes: 'writes', both: 'reads, writes' },
};
