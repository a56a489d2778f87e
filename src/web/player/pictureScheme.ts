// Gives a figure's SVG pictures the scheme of their page, by a fragment in their address.
// Safari does not pass `color-scheme` into an image.
import type { Scheme } from './scheme';

/** One address of an SVG file, without a fragment of the author's. */
const SVG = /^(data:image\/svg[^#\s]*|[^#\s]*\.svg(?:\?[^#\s]*)?)(?:#dark|#light)?$/;

export function setPictureScheme(figure: Element, scheme: Scheme): void {
  if (figure.querySelector('source[media*="prefers-color-scheme"]')) return; // the page chooses by itself
  const isUsual = scheme === 'light' && !matchMedia('(prefers-color-scheme: dark)').matches;
  for (const picture of figure.querySelectorAll('img, source')) {
    const name = picture.localName === 'img' ? 'src' : 'srcset';
    const address = picture.getAttribute(name) ?? '';
    const wanted = address.replace(SVG, isUsual ? '$1' : `$1#${scheme}`);
    if (wanted !== address) picture.setAttribute(name, wanted);
  }
}
