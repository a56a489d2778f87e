// Detects whether the host page is light or dark around an element. A page may declare `color-scheme`, or
// only make its text light: by a class on <html>, or by a style sheet that resets `color-scheme`.
// Boundary: reads only computed styles. Any change starts a CSS transition on a hidden probe element, so
// nothing is polled.

export type ColourScheme = 'light' | 'dark';

/** The CSS of the probe element. Its background is the text colour, converted to sRGB. */
export const probeStyle = `i {
  position: absolute;
  visibility: hidden;
  outline-color: CanvasText;
  border-color: Canvas;
  background: color-mix(in srgb, currentcolor, currentcolor);
  transition: 1ms color, 1ms outline-color;
}`;

export function detectColourScheme(probe: Element): ColourScheme {
  const { colorScheme, backgroundColor } = getComputedStyle(probe);
  const declared = colorScheme.replace('only', '').trim();
  if (declared === 'light' || declared === 'dark') return declared;
  const [red = 0, green = 0, blue = 0] = (backgroundColor.match(/[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  const white = backgroundColor.startsWith('rgb') ? 255 : 1; // Firefox 115 says rgb(…), newer browsers color(srgb …)
  return 0.3 * red + 0.6 * green + 0.1 * blue > white / 2 ? 'dark' : 'light';
}

const isOpaque = (colour: string): boolean => !/^rgba|\//.test(colour);

/** Returns the background colour of the element, or of its nearest ancestor that has an opaque one. */
export function findBackgroundColour(element: Element, probe: Element): string {
  for (let box: Element | null = element; box; box = box.parentElement) {
    const { backgroundColor } = getComputedStyle(box);
    // The wrapper of a figure with steps gets its own colour from this function, so it is skipped.
    if (isOpaque(backgroundColor) && !box.matches('.hashslot-steps > *')) return backgroundColor;
  }
  return getComputedStyle(probe).borderTopColor;
}
