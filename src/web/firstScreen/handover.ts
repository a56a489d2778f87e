// Captures the elements of the prerendered first screen, so that the live page can take over from them. This
// module runs before React empties the root.

const find = (selector: string) => document.querySelector<HTMLElement>(selector);
const stage = find('.first-stage');
const step = find('.course.first > .lesson');
const button = document.querySelector<HTMLButtonElement>('.first button');
const sentence = { headline: find('.first .headline'), line: find('.first .quiet') };

/**
 * Returns the stage and the button of the prerendered default cluster. Returns null if the HTML shows
 * something else, or once the live scene has removed the button.
 */
export const prerenderedScene = () => (stage && button?.parentNode ? { stage, button } : null);

/**
 * Returns the headline and the second line above the prerendered cluster, or null. boot.ts changes both when
 * the Kill button is pressed.
 */
export const prerenderedSentence = () =>
  prerenderedScene() && {
    headline: sentence.headline?.textContent ?? '',
    line: sentence.line?.textContent ?? '',
  };

/**
 * Returns the prerendered first step of the tour and its button. Returns null if the HTML shows something
 * else, or once the live step has removed the button.
 */
export const prerenderedTourStep = () => (step && button?.parentNode ? { step, button } : null);

/** The prerendered picture of the tour's first step, if the HTML has it. */
export const prerenderedTourPicture = find('.first-still');

/** Whether the button of the first screen was pressed before the page was live. */
export const isPressedEarly = (): boolean => button?.hasAttribute('aria-busy') === true;

export function onEarlyPress(listener: () => void): () => void {
  button?.addEventListener('click', listener);
  return () => button?.removeEventListener('click', listener);
}

/** The URL of the tour, if the prerendered screen links to it. */
export const prerenderedTourUrl = document.querySelector('.first .tour-door')?.getAttribute('href') ?? null;

const prompt = stage?.querySelector<HTMLElement>('.prompt');

/**
 * Returns the position of the prerendered Kill button, or null if the stage had another size. The live button
 * takes that position, so that it does not move away under a finger.
 */
export function prerenderedButtonPosition({
  width,
  height,
}: {
  readonly width: number;
  readonly height: number;
}) {
  const [stageWidth, stageHeight, left = 0, top = 0] = prompt?.dataset['spot']?.split(' ').map(Number) ?? [];
  return stageWidth === width && stageHeight === height ? { left, top } : null;
}
