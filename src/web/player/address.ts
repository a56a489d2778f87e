// The attributes of the element as the address of its frame. Boundary: the frame reads the query and says what is wrong with it.

/** Attributes that are parameters of embed.html. */
export const parameters = [
  'scenario',
  'deployment',
  'version',
  'seed',
  'preload',
  'speed',
  'lang',
  'theme',
  't',
  'from',
  'autoplay',
  'until',
  'loop',
  'view',
  'controls',
  'actions',
  'selected',
  'follow',
  'field',
  'traffic',
  'only',
  'headline',
  'bare',
  'mesh',
  'width',
  'present',
] as const;

export interface Scene {
  readonly query: string;
  /** What stands behind # in a shared link, or a packed transcript. */
  readonly run: string;
}

/** `given` are parameters that come from the page around the element. An attribute replaces one of its name. */
export function sceneOf(element: Element, given: string[][], transcript: string | null): Scene {
  const query = new URLSearchParams(given);
  for (const name of parameters) {
    const value = element.getAttribute(name);
    if (value !== null) query.set(name, value);
  }
  return {
    query: `?${query.toString()}`,
    run: transcript ?? (element.getAttribute('run') ?? '').replace(/^.*#/s, ''),
  };
}

/** As `max-width`. Pages write other values for their own reasons, such as `100%`; those set no limit. */
export function maxWidthOf(width: string | null): string {
  const px = Number(width?.trim().replace(/px$/, ''));
  return Number.isInteger(px) && px >= 320 && px <= 1600 ? `${px}px` : '';
}

/** The page for frames of the site at `place`, which is a folder or one of its pages. Null when it is no address. */
export function framePage(place: string | null, base: string): URL | null {
  if (place === null) return null;
  try {
    const site = new URL(place, base);
    const page = site.pathname.endsWith('/embed.htm') ? 'embed.htm' : 'embed.html'; // a copy that no server redirects
    site.pathname = site.pathname.replace(/(\/[^/]*\.\w+)?\/?$/, '/');
    return site.protocol.startsWith('http') ? new URL(page, site) : null;
  } catch {
    return null;
  }
}
