// What the page takes over from its first screen. This module runs before React empties the root.

const textOf = (selector: string): string => document.querySelector(`.first ${selector}`)?.textContent ?? '';
const stage = document.querySelector<HTMLElement>('.first-stage');
const button = stage?.querySelector('button');
const said = { headline: textOf('.headline'), line: textOf('.quiet') };

/** Null unless the HTML shows the default scene, and once the live scene has taken its button away. */
export const firstScreen = () => (stage && button?.parentNode ? { stage, button, said } : null);

/** The address of the tour, if the HTML links to it. */
export const tourDoor = document.querySelector('.first .tour-door')?.getAttribute('href') ?? null;

const prompt = stage?.querySelector<HTMLElement>('.prompt');

/** Where that button stood on a stage of this size, so that the live one does not move away under a finger. */
export function firstSpot({ width, height }: { readonly width: number; readonly height: number }) {
  const [across, down, left = 0, top = 0] = prompt?.dataset['spot']?.split(' ').map(Number) ?? [];
  return across === width && down === height ? { left, top } : null;
}
