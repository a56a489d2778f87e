// Leads from an old address of the manual to its new place. A redirect in the HTML could not see the anchor.

/** Follows the page's hidden link for the current address, if it has one. See ../movedPages.ts. */
export function followMove(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>('a[data-moved]')];
  const linkFor = (hash: string): HTMLAnchorElement | undefined =>
    links.find(({ dataset }) => encodeURI(dataset['moved'] ?? '') === hash.slice(1));
  const [exact, whole] = [linkFor(location.hash), linkFor('')];
  if (exact) location.replace(exact.href);
  else if (whole) location.replace(new URL(location.hash, whole.href));
}
