// The custom element <hashslot-link>: words in a page's text that control a figure or show one of its totals.
// Without this script, and in print, they are plain text.
// Boundary: it reaches the figure only through figureHandle.ts.
import { ignoreSecondTaps } from '../../../web/ui/browser/doubleTap.ts';
import { findLinkedFigure, NO_ANSWER_REASON } from './figureHandle.ts';
import type { Cue } from './messages.ts';
import { revealFigure } from './revealFigure.ts';
import { startTexts } from './startTexts.ts';
import { addStep, markCurrentStep } from './scrollSteps.ts';
import { styleLink } from './style.ts';
import { pickTextsByLanguage } from './browserSupport.ts';

/** What the function that renders one kind of link needs. */
interface LinkContext {
  readonly link: HTMLElement;
  /** The value of the attribute that chooses the link's kind, such as `go` or `total`. */
  readonly value: string;
  /** The slot that shows the author's text. */
  readonly slot: HTMLSlotElement;
  readonly signal: AbortSignal;
  /** Shows an author's mistake beside the link. An empty message removes it. */
  showMistake(message: string): void;
}

/** Returns the figure that a link controls, and shows a mistake if there is none. */
function requireFigure({ link, showMistake }: LinkContext) {
  const figure = findLinkedFigure(link);
  showMistake(figure ? '' : `there is no figure with id=${link.getAttribute('figure')}`);
  return figure;
}

function sendCue(context: LinkContext, name: Cue, value = context.value): void {
  const figure = requireFigure(context);
  figure?.cue(name, value).catch(({ message }: Error) => {
    context.showMistake(
      message === NO_ANSWER_REASON ? pickTextsByLanguage(startTexts, figure.element.lang).noAnswer : message,
    );
  });
}

/** Wraps the link's text in a span that acts as a button. A real <button> cannot wrap across lines. */
function createInlineButton({ slot }: LinkContext, press: () => void): HTMLElement {
  const span = document.createElement('span');
  span.setAttribute('role', 'button');
  span.tabIndex = 0;
  span.append(slot);
  span.onclick = press;
  span.onkeydown = (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    span.click();
  };
  ignoreSecondTaps(span);
  return span;
}

/**
 * Returns a button that brings the figure into the viewport and sends it the request `name`. Outside the
 * viewport, a figure's time stops.
 */
const createCueButton = (context: LinkContext, name: Cue): HTMLElement =>
  createInlineButton(context, () => {
    const figure = findLinkedFigure(context.link);
    if (figure) revealFigure(figure.element, context.link);
    if (context.link.hasAttribute('step')) markCurrentStep(context.link);
    sendCue(context, name);
  });

function renderStepLink(context: LinkContext): Node[] {
  addStep(context.link, () => sendCue(context, 'step'), context.signal);
  return [createCueButton(context, 'go')];
}

function renderPointLink(context: LinkContext): Node[] {
  const on = () => sendCue(context, 'point');
  const off = () => sendCue(context, 'point', '');
  return [
    Object.assign(createInlineButton(context, on), {
      onpointerenter: on,
      onfocus: on,
      onpointerleave: off,
      onblur: off,
    }),
  ];
}

/**
 * Returns the nodes that show a live total, such as `writesLost`. With `NAME at MARK`, the number updates
 * only while the figure is paused at that mark.
 */
function renderTotal({ link, value, slot, signal, showMistake }: LinkContext): Node[] {
  const [name = '', mark] = value.trim().split(/\s+at\s+/);
  const number = document.createElement('b');
  const update = (): void => {
    const { numbers, marks } = findLinkedFigure(link)?.state() ?? {};
    if (!numbers || !marks) return;
    const text = Object.hasOwn(numbers, name) ? (numbers[name] ?? '') : '';
    if (text === '') showMistake(`expected ${Object.keys(numbers).join(', ')}, not ${name}`);
    if (mark !== undefined && !Object.hasOwn(marks, mark)) return showMistake(`there is no mark ${mark}`);
    if (mark !== undefined && !marks[mark]) return;
    link.removeAttribute('aria-busy');
    if (number.textContent !== text) number.textContent = text;
  };
  link.getRootNode().addEventListener('statechange', update, { capture: true, signal });
  update();
  return [number, slot];
}

/** Returns a slider for `set="NAME VALUE VALUE …"`, which reruns the figure with the chosen value. */
function renderSlider(context: LinkContext): Node[] {
  const { link, slot } = context;
  const [name = '', ...values] = context.value.trim().split(/\s+/);
  const input = document.createElement('input');
  const valueLabel = document.createElement('b');
  Object.assign(input, { type: 'range', min: 0, max: values.length - 1 });
  input.setAttribute('aria-label', name);
  valueLabel.setAttribute('aria-hidden', 'true');
  valueLabel.style.minWidth = `${Math.max(...values.map(({ length }) => length))}ch`; // avoids a reflow during a drag
  const show = (): string => {
    const value = (valueLabel.textContent = values[input.valueAsNumber] ?? '');
    input.setAttribute('aria-valuetext', value);
    return value;
  };
  const start = (): void => {
    input.valueAsNumber = Math.max(0, values.indexOf(link.textContent.trim()));
    show();
  };
  start();
  slot.onslotchange = start; // the parser may not have read the text yet
  input.oninput = () => {
    const value = show();
    const figure = requireFigure(context);
    figure?.set(name, value);
    for (const number of (link.getRootNode() as ParentNode).querySelectorAll('hashslot-link[total]'))
      if (figure && findLinkedFigure(number) === figure) number.setAttribute('aria-busy', 'true');
  };
  return [input, valueLabel, slot];
}

/** The render function for each attribute that chooses a kind of link. */
const linkRenderers: Readonly<Record<string, (context: LinkContext) => Node[]>> = {
  go: (context) => [createCueButton(context, 'go')],
  act: (context) => [createCueButton(context, 'act')],
  step: renderStepLink,
  point: renderPointLink,
  total: renderTotal,
  set: renderSlider,
};

export class HashslotLink extends HTMLElement {
  static readonly observedAttributes = ['figure', ...Object.keys(linkRenderers)];

  #abortController: AbortController | null = null;

  connectedCallback(): void {
    this.#abortController?.abort();
    const { signal } = (this.#abortController = new AbortController());
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
    styleLink(root);
    const slot = document.createElement('slot');
    const mistake = document.createElement('small');
    const showMistake = (message: string): void => void (mistake.textContent = message && ` (${message})`);
    const [name, render] = Object.entries(linkRenderers).find(([kind]) => this.hasAttribute(kind)) ?? [''];
    if (!render) showMistake(`expected one of the attributes ${Object.keys(linkRenderers).join(', ')}`);
    const context = { link: this, value: this.getAttribute(name) ?? '', slot, signal, showMistake };
    root.replaceChildren(...(render?.(context) ?? [slot]), mistake);
  }

  disconnectedCallback(): void {
    this.#abortController?.abort();
    this.#abortController = null;
  }

  attributeChangedCallback(): void {
    if (this.#abortController) this.connectedCallback();
  }
}
