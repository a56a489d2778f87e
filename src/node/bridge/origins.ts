// Keeps other web pages away from the control: they may not read, act or frame. Programs send none of the headers that tell.
import type { IncomingMessage } from 'node:http';

/** Whether Host names loopback, with any port. A page of another site that resolves to this machine sends its own name there. */
export const isLoopback = (host = ''): boolean =>
  /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d{1,5})?$/i.test(host);

/** Whether a page of another origin has caused the request. Another port of this machine is another origin, too. */
export function isForeign({ headers }: IncomingMessage): boolean {
  const { origin, host, 'sec-fetch-site': site = 'none' } = headers;
  return (site !== 'none' && site !== 'same-origin') || (origin !== undefined && origin !== `http://${host}`);
}

/**
 * Whether a request is a person following a link to the page. That is safe: the linking page learns nothing,
 * and no address makes this one act.
 */
export const isVisit = ({ method, headers }: IncomingMessage, { pathname }: URL): boolean =>
  method === 'GET' && pathname === '/' && headers['sec-fetch-dest'] === 'document';

/** Headers of every answer. The rest of the page's policy is in the page, where frame-ancestors would not count. */
export const sealed = {
  'content-security-policy': "frame-ancestors 'self'",
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
} as const;
