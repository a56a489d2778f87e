// The site behind a slow link, compressed as a static host sends it. The browser's own throttling leaves out workers.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

interface Options {
  readonly roundTripMs?: number;
  /** They are served beside the site, by path. */
  readonly pages?: Readonly<Record<string, string>>;
  /** As docs/publishing.md advises. Otherwise each new worker fetches its script again. */
  readonly cachesAssets?: boolean;
}

export async function slowLink(site: string, bitsPerSecond: number, options: Options = {}) {
  const { roundTripMs = 40, pages = {}, cachesAssets = false } = options;
  const sent: { path: string; bytes: number }[] = [];
  const compressed = new Map<string, Buffer>();
  let freeAt = 0; // all answers share the link, one after the other

  async function forward(path: string, response: ServerResponse): Promise<void> {
    const earliest = performance.now() + roundTripMs;
    const html = { headers: { 'content-type': 'text/html' } };
    const file = path in pages ? new Response(pages[path], html) : await fetch(site + path.slice(1));
    const plain = await file.arrayBuffer();
    const body = compressed.get(path) ?? gzipSync(plain);
    compressed.set(path, body);
    sent.push({ path, bytes: body.length });
    freeAt = Math.max(freeAt, earliest) + (body.length * 8000) / bitsPerSecond;
    await delay(Math.max(0, freeAt - performance.now()));
    const headers = { 'content-type': file.headers.get('content-type') ?? '', 'content-encoding': 'gzip' };
    if (cachesAssets && path.startsWith('/assets/')) response.setHeader('cache-control', 'max-age=31536000');
    response.writeHead(file.status, headers).end(body);
  }

  const server = createServer(
    ({ url = '/' }, response) => void forward(url, response).catch(() => response.destroy()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = (): void => server.close().closeAllConnections();
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, sent, close };
}
