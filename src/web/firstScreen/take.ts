// What the page takes over from its first screen. This module runs before React empties the root.

const find = (selector: string) => document.querySelector<HTMLElement>(selector);
const stage = find('.first-stage');
const step = find('.course.first > .lesson');
const button = document.querySelector<HTMLButtonElement>('.first button');
const sentence = { headline: find('.first .headline'), line: find('.first .quiet') };

/** Null unless the HTML shows the default scene, and once the live scene has taken its button away. */
export const firstScreen = () => (stage && button?.parentNode ? { stage, button } : null);

/** The sentence above that scene. boot.ts changes it after a press. */
export const firstSentence = () =>
  firstScreen() && { headline: sentence.headline?.textContent ?? '', line: sentence.line?.textContent ?? '' };

/** Null unless the HTML shows the tour's first step, and once the live step has taken its button away. */
export const firstStep = () => (step && button?.parentNode ? { step, button } : null);

/** The picture of that step. */
export const firstStill = find('.first-still');

/** Whether the button of the first screen was pressed before the page was live. */
export const isPressedEarly = (): boolean => button?.hasAttribute('aria-busy') === true;

export function onEarlyPress(listener: () => void): () => void {
  button?.addEventListener('click', listener);
  return () => button?.removeEventListener('click', listener);
}

/** The address of the tour, if the HTML links to it. */
export const tourDoor = document.querySelector('.first .tour-door')?.getAttribute('href') ?? null;

const prompt = stage?.querySelector<HTMLElement>('.prompt');

/** Where that button stood on a stage of this size, so that the live one does not move away under a finger. */
export function firstSpot({ width, height }: { readonly width: number; readonly height: number }) {
  const [across, down, left = 0, top = 0] = prompt?.dataset['spot']?.split(' ').map(Number) ?? [];
  return across === width && down === height ? { left, top } : null;
}
