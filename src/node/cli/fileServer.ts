// Serves a folder to this machine only, for `hashslot open`, `npm start` and the browser tests. Boundary: sirv finds and sends files.
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import sirv from 'sirv';
import { NO_SERVICE_WORKER, SERVICE_WORKER } from '../../runs/urls/siteFiles.ts';

export interface Options {
  readonly folder: string;
  /** The port. With 0, the system picks one, on IPv4 only. */
  readonly port?: number;
  /** The path under which the folder appears. It begins and ends with a slash. */
  readonly base?: string;
  /**
   * A callback that may build a missing file, given its path in the folder. The request waits for it, and
   * then looks for the file again.
   */
  readonly buildMissing?: (path: string) => Promise<void>;
}

interface FileServer {
  readonly port: number;
  readonly url: string;
  readonly close: () => void;
}

const FIRST_PORT = 4173;
const LAST_PORT = FIRST_PORT + 50;

/** Serves on the first free port from 4173 on, since a browser keeps runs and settings for each port. */
export async function serveOnFreePort(options: Options, port = FIRST_PORT): Promise<FileServer> {
  try {
    return await serveFiles({ ...options, port });
  } catch (error) {
    if (!isTaken(error) || port === LAST_PORT) throw error;
    return serveOnFreePort(options, port + 1);
  }
}

/**
 * Serves a folder on both loopback addresses. It fails if the port is taken on either, since `localhost` may
 * mean either.
 */
export async function serveFiles({
  folder,
  port = 0,
  base = '/',
  buildMissing,
}: Options): Promise<FileServer> {
  const respond = respondFrom(folder, base);
  const listener: RequestListener = (request, response) =>
    respond(
      request,
      response,
      buildMissing && ((path) => void buildMissing(path).finally(() => respond(request, response))),
    );
  const v4 = createServer(listener);
  const v6 = createServer(listener);
  const close = (): void => [v4, v6].forEach((server) => server.close().closeAllConnections());
  await once(v4.listen(port, '127.0.0.1'), 'listening');
  if (port !== 0)
    await once(v6.listen(port, '::1'), 'listening').catch((error: unknown) => {
      if (!isTaken(error)) return; // a machine without IPv6
      close();
      throw error;
    });
  const bound = (v4.address() as AddressInfo).port;
  return { port: bound, url: `http://127.0.0.1:${bound}${base}`, close };
}

/** Whether an error means that a port is taken. Windows answers EACCES for one that it has reserved. */
export const isTaken = (error: unknown): boolean =>
  ['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '');

/**
 * Returns a request handler for a folder's files. It calls `missing` when there is no such file. With
 * `isKept`, a browser may cache the files whose names have their hash, so that a page can start a worker when
 * this server has ended.
 */
export function respondFrom(folder: string, base = '/', { isKept = false } = {}) {
  const sendFile = sirv(folder, {
    dev: true, // looks at the disk for each request; with etag, it sends `no-cache`
    etag: true,
    setHeaders(response, path) {
      if (isKept && path.startsWith('/assets/'))
        response.setHeader('cache-control', 'max-age=604800, immutable');
      if (path.endsWith('.js')) response.setHeader('content-type', 'text/javascript; charset=utf-8');
      if (path.endsWith('.css')) response.setHeader('content-type', 'text/css; charset=utf-8');
    },
  });
  return (request: IncomingMessage, response: ServerResponse, missing?: (path: string) => void): void => {
    const refuse = (status: number, text: string): void =>
      void response.writeHead(status, { 'content-type': 'text/plain', allow: 'GET, HEAD' }).end(text);
    const notFound = (path = '') => (missing ? missing(path) : refuse(404, 'not found'));
    if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(405, 'GET only');
    const [, address = '', query = ''] = /^([^?]*)(.*)$/.exec(request.url ?? '') ?? [];
    const path = decodePath(address);
    if (path === null || !`${path}/`.startsWith(base)) return notFound();
    const inside = path.slice(base.length - 1);
    // A service worker would go on showing this build when the server has stopped. The page removes one that an earlier server
    // has left. A 404 would do the same, but browsers log it as an error.
    if (inside === `/${SERVICE_WORKER}`)
      return void response.writeHead(204, { [NO_SERVICE_WORKER]: '1' }).end();
    if (!path.endsWith('/') && existsSync(join(folder, inside, 'index.html')))
      return void response.writeHead(308, { location: `${address}/${query}` }).end(); // relative links need the slash
    request.url = encodeURI(inside);
    delete request.headers.range; // sirv throws on a range that ends before it begins
    sendFile(request, response, () => notFound(inside.slice(1)));
  };
}

/**
 * Decodes a URL's path. Returns null if it is malformed, or could lead out of the folder or to another host.
 */
function decodePath(address: string): string | null {
  try {
    const path = decodeURIComponent(address);
    return /\\|\/\/|\/\.\.(?:\/|$)/.test(path) ? null : path;
  } catch {
    return null;
  }
}
