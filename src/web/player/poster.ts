// The buttons on the picture of a figure with `loading="click"`: one loads the figure, and one stops an
// animated picture.
// Boundary: element.ts loads the iframe. A picture counts as animated if it has a <source> for readers who
// allow motion.
import type { StartTexts } from '../../i18n/start';
import { isBare, isOn } from './bare';

const MOVING = 'source[media*="prefers-reduced-motion"]';
/** A suffix that makes any media query false. */
const NEVER = ' and (max-width: 0px)';

/** Whether readers can change the run, as far as the attributes show. */
function allowsActions(element: Element): boolean {
  const view = element.getAttribute('view');
  if (view === 'terminal' || view === 'key' || isOn(element, 'field') || isOn(element, 'traffic'))
    return true;
  const actions = element.getAttribute('actions');
  if (actions !== null) return actions.trim() !== '';
  return !isBare(element) && !element.matches('[transcript], [file]') && !element.querySelector('script');
}

export class Poster {
  readonly #figure: HTMLElement;
  readonly #slot: HTMLSlotElement;
  readonly #start = document.createElement('button');
  readonly #label = document.createElement('span');
  readonly #motion = document.createElement('button');
  #phase: 'absent' | 'waiting' | 'loading' = 'absent';
  #isStopped = false;
  #isInSight = true;
  readonly #sight = new IntersectionObserver((seen) => {
    this.#isInSight = seen.at(-1)?.isIntersecting === true;
    this.#chooseSource();
  });
  #texts: (Pick<StartTexts, 'poster' | 'loading'> & { readonly language: string }) | null = null;

  constructor(figure: HTMLElement, slot: HTMLSlotElement, load: () => void) {
    this.#figure = figure;
    this.#slot = slot;
    const sign = document.createElement('span');
    sign.textContent = '▶';
    this.#start.append(sign, this.#label);
    this.#start.part = 'play'; // a page can give it another place
    this.#start.onclick = load;
    this.#motion.className = 'motion';
    this.#motion.onclick = () => this.#toggle();
    figure.addEventListener('click', ({ target }) => {
      const isPicture = target instanceof HTMLImageElement && !target.closest('a');
      if (isPicture && this.isWaiting && figure.querySelector(MOVING)) load();
    });
  }

  /** Whether the poster is shown and the reader has not clicked it yet. */
  get isWaiting(): boolean {
    return this.#phase === 'waiting';
  }

  get hasFocus(): boolean {
    return this.#figure.shadowRoot?.activeElement === this.#start;
  }

  show(): void {
    this.#slot.after(this.#start, this.#motion);
    this.#phase = 'waiting';
    this.#sight.observe(this.#figure);
  }

  /** Shows that the iframe is loading. */
  wait(): void {
    if (this.isWaiting) this.#phase = 'loading';
    this.update();
  }

  remove(): void {
    this.#start.remove();
    this.#motion.remove();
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
    this.#start.setAttribute('aria-label', title ? `${label}: ${title}` : label);
    this.#start.setAttribute('aria-busy', `${isLoading}`);
    this.#start.lang = this.#motion.lang = language;
    this.#motion.title = this.#isStopped ? poster.resume : poster.stop;
    this.#motion.setAttribute('aria-label', this.#motion.title);
    this.#motion.textContent = this.#isStopped ? '↻' : '■';
    this.#motion.hidden = !this.#figure.querySelector(MOVING);
    this.#slot.classList.toggle('moving', !this.#motion.hidden && this.#phase !== 'absent');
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
    const isStill = this.#isStopped || !this.#isInSight;
    for (const source of this.#figure.querySelectorAll<HTMLSourceElement>(MOVING))
      if (source.media.endsWith(NEVER) !== isStill)
        source.media = isStill ? source.media + NEVER : source.media.replace(NEVER, '');
  }
}
