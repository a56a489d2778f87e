// Chooses between a page from the host and its saved copy.

/** A network that is up but leads nowhere gets this long. */
const PATIENCE_MS = 3000;

export function freshOrSaved(request: Request, saved: Response): Promise<Response> {
  const fresh = fetch(request, { cache: 'no-cache' }).then(
    (response) => (response.status >= 500 ? saved : response),
    () => saved,
  );
  if (new URL(request.url).hostname === 'localhost') return fresh; // a dev server may be slow to start
  return Promise.race([fresh, new Promise<Response>((resolve) => setTimeout(resolve, PATIENCE_MS, saved))]);
}
