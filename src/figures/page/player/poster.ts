// The buttons on the picture of a figure with `loading="click"`: one loads the figure, and one stops an
// animated picture.
// Boundary: element.ts loads the iframe. A picture counts as animated if it has a <source> for readers who
// allow motion.
import type { StartTexts } from '../../../i18n/texts/pages/start.ts';
import { isBare, isFlagOn } from './bareFigure.ts';

const ANIMATED_SOURCE = 'source[media*="prefers-reduced-motion"]';
/** A suffix that makes any media query false. */
const NEVER_MATCHES = ' and (max-width: 0px)';

/** Whether readers can change the run, as far as the attributes show. */
function allowsActions(element: Element): boolean {
  const view = element.getAttribute('view');
  if (view === 'terminal' || view === 'key' || isFlagOn(element, 'field') || isFlagOn(element, 'traffic'))
    return true;
  const actions = element.getAttribute('actions');
  if (actions !== null) return actions.trim() !== '';
  return !isBare(element) && !element.matches('[transcript], [file]') && !element.querySelector('script');
}

export class Poster {
  readonly #figure: HTMLElement;
  readonly #slot: HTMLSlotElement;
  readonly #playButton = document.createElement('button');
  readonly #label = document.createElement('span');
  readonly #motionButton = document.createElement('button');
  #phase: 'absent' | 'waiting' | 'loading' = 'absent';
  #isStopped = false;
  #isVisible = true;
  readonly #observer = new IntersectionObserver((entries) => {
    this.#isVisible = entries.at(-1)?.isIntersecting === true;
    this.#chooseSource();
  });
  #texts: (Pick<StartTexts, 'poster' | 'loading'> & { readonly language: string }) | null = null;

  constructor(figure: HTMLElement, slot: HTMLSlotElement, load: () => void) {
    this.#figure = figure;
    this.#slot = slot;
    const icon = document.createElement('span');
    icon.textContent = '▶';
    this.#playButton.append(icon, this.#label);
    this.#playButton.part = 'play'; // a page can move it with ::part(play)
    this.#playButton.onclick = load;
    this.#motionButton.className = 'motion';
    this.#motionButton.onclick = () => this.#toggle();
    figure.addEventListener('click', ({ target }) => {
      const isPicture = target instanceof HTMLImageElement && !target.closest('a');
      if (isPicture && this.isWaiting && figure.querySelector(ANIMATED_SOURCE)) load();
    });
  }

  /** Whether the poster is shown and the reader has not clicked it yet. */
  get isWaiting(): boolean {
    return this.#phase === 'waiting';
  }

  get hasFocus(): boolean {
    return this.#figure.shadowRoot?.activeElement === this.#playButton;
  }

  show(): void {
    this.#slot.after(this.#playButton, this.#motionButton);
    this.#phase = 'waiting';
    this.#observer.observe(this.#figure);
  }

  /** Shows that the iframe is loading. */
  showLoading(): void {
    if (this.isWaiting) this.#phase = 'loading';
    this.update();
  }

  remove(): void {
    this.#playButton.remove();
    this.#motionButton.remove();
    this.#phase = 'absent';
    this.update();
  }

  update(texts = this.#texts): void {
    this.#texts = texts;
    if (!texts) return;
    const { poster, loading, language } = texts;
    const isLoading = this.#phase === 'loading';
    const { title } = this.#figure;
    const offer = allowsActions(this.#figure) ? poster.start : poster.watch;
    const label = (this.#label.textContent = isLoading ? loading : offer);
    this.#playButton.setAttribute('aria-label', title ? `${label}: ${title}` : label);
    this.#playButton.setAttribute('aria-busy', `${isLoading}`);
    this.#playButton.lang = this.#motionButton.lang = language;
    this.#motionButton.title = this.#isStopped ? poster.resume : poster.stop;
    this.#motionButton.setAttribute('aria-label', this.#motionButton.title);
    this.#motionButton.textContent = this.#isStopped ? '↻' : '■';
    this.#motionButton.hidden = !this.#figure.querySelector(ANIMATED_SOURCE);
    this.#slot.classList.toggle('moving', !this.#motionButton.hidden && this.#phase !== 'absent');
  }

  #toggle(): void {
    this.#isStopped = !this.#isStopped;
    this.#chooseSource();
    this.update();
  }

  /**
   * Disables the animated source while the picture is stopped or outside the viewport, so that the browser
   * shows the still. Enabling it again restarts the animation.
   */
  #chooseSource(): void {
    const isStill = this.#isStopped || !this.#isVisible;
    for (const source of this.#figure.querySelectorAll<HTMLSourceElement>(ANIMATED_SOURCE))
      if (source.media.endsWith(NEVER_MATCHES) !== isStill)
        source.media = isStill ? source.media + NEVER_MATCHES : source.media.replace(NEVER_MATCHES, '');
  }
}
