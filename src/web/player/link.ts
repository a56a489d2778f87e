// The custom element <hashslot-link>: words in a page's text that control a figure or show one of its totals.
// Without this script, and in print, they are plain text.
// Boundary: it reaches the figure only through directed.ts.
import { figureOf, NO_ANSWER } from './directed';
import type { Cue } from './messages';
import { showFigure } from './pin';
import { startTexts } from './startTexts';
import { addStep, markStep } from './steps';
import { styleLink } from './style';
import { inLanguage } from './support';

/** What the function that renders one kind of link needs. */
interface Parts {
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
function figureFor({ link, showMistake }: Parts) {
  const figure = figureOf(link);
  showMistake(figure ? '' : `there is no figure with id=${link.getAttribute('figure')}`);
  return figure;
}

function cue(context: Parts, name: Cue, value = context.value): void {
  const figure = figureFor(context);
  figure?.cue(name, value).catch(({ message }: Error) => {
    context.showMistake(
      message === NO_ANSWER ? inLanguage(startTexts, figure.element.lang).noAnswer : message,
    );
  });
}

/** Wraps the link's text in a span that acts as a button. A real <button> cannot wrap across lines. */
function button({ slot }: Parts, press: () => void): HTMLElement {
  const span = document.createElement('span');
  span.setAttribute('role', 'button');
  span.tabIndex = 0;
  span.append(slot);
  span.onclick = press;
  span.onkeydown = (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    press();
  };
  return span;
}

/**
 * Returns a button that brings the figure into the viewport and sends it a cue. Outside the viewport, a
 * figure's time stops.
 */
const showing = (context: Parts, name: Cue): HTMLElement =>
  button(context, () => {
    const figure = figureOf(context.link);
    if (figure) showFigure(figure.element, context.link);
    if (context.link.hasAttribute('step')) markStep(context.link);
    cue(context, name);
  });

function step(context: Parts): Node[] {
  addStep(context.link, () => cue(context, 'step'), context.signal);
  return [showing(context, 'go')];
}

function point(context: Parts): Node[] {
  const on = () => cue(context, 'point');
  const off = () => cue(context, 'point', '');
  return [
    Object.assign(button(context, on), { onpointerenter: on, onfocus: on, onpointerleave: off, onblur: off }),
  ];
}

/**
 * Returns the nodes that show a live total, such as `writesLost`. With `NAME at MARK`, the number updates
 * only while the figure is paused at that mark.
 */
function total({ link, value, slot, signal, showMistake }: Parts): Node[] {
  const [name = '', mark] = value.trim().split(/\s+at\s+/);
  const number = document.createElement('b');
  const update = (): void => {
    const { numbers, marks } = figureOf(link)?.state() ?? {};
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
function slider(context: Parts): Node[] {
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
    const figure = figureFor(context);
    figure?.set(name, value);
    for (const number of (link.getRootNode() as ParentNode).querySelectorAll('hashslot-link[total]'))
      if (figure && figureOf(number) === figure) number.setAttribute('aria-busy', 'true');
  };
  return [input, valueLabel, slot];
}

/** The render function for each attribute that chooses a kind of link. */
const kinds: Readonly<Record<string, (context: Parts) => Node[]>> = {
  go: (context) => [showing(context, 'go')],
  act: (context) => [showing(context, 'act')],
  step,
  point,
  total,
  set: slider,
};

export class HashslotLink extends HTMLElement {
  static readonly observedAttributes = ['figure', ...Object.keys(kinds)];

  #abortController: AbortController | null = null;

  connectedCallback(): void {
    this.#abortController?.abort();
    const { signal } = (this.#abortController = new AbortController());
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' });
    styleLink(root);
    const slot = document.createElement('slot');
    const mistake = document.createElement('small');
    const showMistake = (message: string): void => void (mistake.textContent = message && ` (${message})`);
    const [name, render] = Object.entries(kinds).find(([kind]) => this.hasAttribute(kind)) ?? [''];
    if (!render) showMistake(`expected one of the attributes ${Object.keys(kinds).join(', ')}`);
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
