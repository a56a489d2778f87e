// Passes the page's colour scheme to the SVG pictures inside a figure, as a fragment in their URLs. Safari
// does not pass `color-scheme` into an image.
import type { ColourScheme } from './colourScheme.ts';

/** Matches a single URL of an SVG file, unless the author has given it another fragment. */
const SVG_URL = /^(data:image\/svg[^#\s]*|[^#\s]*\.svg(?:\?[^#\s]*)?)(?:#dark|#light)?$/;

export function setPictureScheme(figure: Element, scheme: ColourScheme): void {
  if (figure.querySelector('source[media*="prefers-color-scheme"]')) return; // the page chooses by itself
  const isUsual = scheme === 'light' && !matchMedia('(prefers-color-scheme: dark)').matches;
  for (const picture of figure.querySelectorAll('img, source')) {
    const name = picture.localName === 'img' ? 'src' : 'srcset';
    const address = picture.getAttribute(name) ?? '';
    const wanted = address.replace(SVG_URL, isUsual ? '$1' : `$1#${scheme}`);
    if (wanted !== address) picture.setAttribute(name, wanted);
  }
}
