// Builds the URL of the iframe from the attributes of <hashslot-player>.
// Boundary: the iframe parses the parameters and reports invalid ones.

/** The attributes that are passed on as URL parameters of embed.html. */
export const parameterAttributes = [
  'scenario',
  'deployment',
  'version',
  'seed',
  'preload',
  'key-names',
  'speed',
  'lang',
  'terms',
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

/** The end of the iframe's URL, which says what the figure shows. */
export interface FigureSource {
  readonly query: string;
  /** The URL's hash without `#`: the payload of a share link, or an encoded transcript. */
  readonly run: string;
}

/**
 * Returns the query string and hash that describe an element's figure. `defaults` are parameters that come
 * from the host page, such as its theme. An attribute of the same name overrides one.
 */
export function figureSourceOf(
  element: Element,
  defaults: string[][],
  transcript: string | null,
): FigureSource {
  const query = new URLSearchParams(defaults);
  for (const name of parameterAttributes) {
    const value = element.getAttribute(name);
    if (value !== null) query.set(name, value);
  }
  return {
    query: `?${query.toString()}`,
    run: transcript ?? (element.getAttribute('run') ?? '').replace(/^.*#/s, ''),
  };
}

/**
 * Converts the `width` attribute to a CSS `max-width`. Anything but 320 to 1600 px gives '', since pages
 * write values such as `100%` for their own reasons.
 */
export function maxWidthOf(width: string | null): string {
  const px = Number(width?.trim().replace(/px$/, ''));
  return Number.isInteger(px) && px >= 320 && px <= 1600 ? `${px}px` : '';
}

/**
 * Returns the URL of embed.html on the site at `siteUrl`, which is the site's folder or a file in it. Returns
 * null if that is not an HTTP or HTTPS URL.
 */
export function embedPageUrl(siteUrl: string | null, base: string): URL | null {
  if (siteUrl === null) return null;
  try {
    const site = new URL(siteUrl, base);
    const page = site.pathname.endsWith('/embed.htm') ? 'embed.htm' : 'embed.html'; // a copy that no server redirects
    site.pathname = site.pathname.replace(/(\/[^/]*\.\w+)?\/?$/, '/');
    return site.protocol.startsWith('http') ? new URL(page, site) : null;
  } catch {
    return null;
  }
}
