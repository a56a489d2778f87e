// The network-first strategy for pages: fetches a page, and falls back to its cached copy on a failure or a
// timeout.

/** How long to wait for a network that is connected but does not answer. */
const NETWORK_TIMEOUT_MS = 3000;

export function fetchWithFallback(request: Request, saved: Response): Promise<Response> {
  const fresh = fetch(request, { cache: 'no-cache' }).then(
    (response) => (response.status >= 500 ? saved : response),
    () => saved,
  );
  if (new URL(request.url).hostname === 'localhost') return fresh; // a dev server may be slow to start
  return Promise.race([
    fresh,
    new Promise<Response>((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, saved)),
  ]);
}
