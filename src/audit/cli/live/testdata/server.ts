// A server on loopback with fixed replies, for tests of what a live server is asked.
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { readLive } from '../live.ts';
import { readReply } from '../resp.ts';

export const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;

/** Reads a server that has these replies, by the beginning of a command; `\n` is its end. The others get an empty list. */
export async function read(replies: Readonly<Record<string, string>>, password: string | null = 'secret') {
  const asked: string[] = [];
  const server = createServer((socket) =>
    socket.on('data', (bytes: Buffer) => {
      const { reply } = readReply(bytes.toString('latin1'), 0) ?? {};
      const words = reply?.type === 'array' ? (reply.items ?? []) : [];
      const line = words.map((word) => (word.type === 'bulk' ? word.value : '')).join(' ');
      asked.push(line);
      socket.write(Object.entries(replies).find(([start]) => `${line}\n`.startsWith(start))?.[1] ?? '*0\r\n');
    }),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  try {
    const place = { host: '127.0.0.1', port, user: null, password, tls: null, master: null };
    return { ...(await readLive(place)), asked };
  } finally {
    server.close();
  }
}
