// The listening sockets of the simulated processes, by name. Client ports and bus ports each have such a set.
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

export interface Listening {
  readonly host: string;
  readonly servers: Map<string, Server>;
}

/** Listens for a process; resolves once it does, rejects when the port is taken. */
export async function listen(
  { host, servers }: Listening,
  name: string,
  port: number,
  admit: (socket: Socket) => void,
): Promise<void> {
  const server = createServer(admit);
  servers.set(name, server);
  await once(server.listen({ host, port, backlog: 511 }), 'listening');
  server.on('error', () => {}); // a connection that could not be accepted: its other end sees it
}

/** Closes the port of a process that does not run. */
export function closePort({ servers }: Listening, name: string): void {
  servers.get(name)?.close();
  servers.delete(name);
}

/** Closes every port. Resolves once their connections have ended, too. */
export async function stopListening({ servers }: Listening): Promise<void> {
  const closed = [...servers.values()].map((server) => new Promise((done) => server.close(done)));
  servers.clear();
  await Promise.all(closed);
}
