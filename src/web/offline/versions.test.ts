import { afterEach, expect, test, vi } from 'vitest';
import { NO_SERVICE_WORKER } from '../../runs/urls/siteFiles.ts';
import { isWorkerHosted } from './versions.ts';

afterEach(() => vi.unstubAllGlobals());

test.each([
  [200, { 'content-type': 'text/javascript' }, true],
  [200, { 'content-type': 'text/html' }, null],
  [204, {}, null],
  [302, {}, null],
  [403, {}, null],
  [503, { 'content-type': 'text/javascript' }, null],
  [404, {}, false],
  [410, {}, false],
  [204, { [NO_SERVICE_WORKER]: '1' }, false],
])('a login page does not remove the worker: %i with %j gives %s', async (status, headers, hosted) => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response(null, { status, headers })));
  expect(await isWorkerHosted('https://site.example/')).toBe(hosted);
});
