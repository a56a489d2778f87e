// Whether the page around an element is light or dark there, and when that changes. A page may say it with `color-scheme`, or only
// paint its text light: by a class on <html>, or by a style sheet that resets `color-scheme`.
// Boundary: looks at computed styles only. All of them lead to a transition of the probe, so nothing has to be polled.

export type Scheme = 'light' | 'dark';

/** Styles of the probe. Its background is the colour of the text, converted to sRGB. */
export const probeStyle = `i {
  position: absolute;
  visibility: hidden;
  outline-color: CanvasText;
  border-color: Canvas;
  background: color-mix(in srgb, currentcolor, currentcolor);
  transition: 1ms color, 1ms outline-color;
}`;

export function schemeAt(probe: Element): Scheme {
  const { colorScheme, backgroundColor } = getComputedStyle(probe);
  const said = colorScheme.replace('only', '').trim();
  if (said === 'light' || said === 'dark') return said;
  const [red = 0, green = 0, blue = 0] = (backgroundColor.match(/[\d.]+(?:e-\d+)?/g) ?? []).map(Number);
  const white = backgroundColor.startsWith('rgb') ? 255 : 1; // Firefox 115 says rgb(…), newer browsers color(srgb …)
  return 0.3 * red + 0.6 * green + 0.1 * blue > white / 2 ? 'dark' : 'light';
}

const isOpaque = (colour: string): boolean => !/^rgba|\//.test(colour);

/** The colour behind an element: that of the nearest box around it that has one. */
export function paperAt(element: Element, probe: Element): string {
  for (let box: Element | null = element; box; box = box.parentElement) {
    const { backgroundColor } = getComputedStyle(box);
    // The box of a figure with steps has its colour from here.
    if (isOpaque(backgroundColor) && !box.matches('.hashslot-steps > *')) return backgroundColor;
  }
  return getComputedStyle(probe).borderTopColor;
}
