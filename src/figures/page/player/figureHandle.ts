// The internal handle through which <hashslot-link>, the clicker and a deck control a <hashslot-player>.
// Boundary: none of this is in the element's public API.
import type { Cue } from './messages.ts';
import type { Totals } from './types.ts';

/** The state that the iframe reports whenever it may have changed. */
export interface FigureState {
  readonly totals: Totals;
  /** The run's totals by name, such as `writesLost`, formatted for use in a sentence. */
  readonly numbers: Readonly<Record<string, string | undefined>>;
  readonly headline: string;
  /** Whether the figure is paused at each mark of the author's run, by the mark's name. */
  readonly marks: Readonly<Record<string, boolean | undefined>>;
  /** Whether a clicker can step forward and back. Sites of earlier releases do not send this. */
  readonly beats?: Readonly<Record<'next' | 'back', boolean>>;
  /**
   * The number of steps that the figure takes in a slide deck, or null while that number is unknown. Sites of
   * release 1.0 do not send this.
   */
  readonly stepCount?: number | null;
}

export interface FigureHandle {
  readonly element: HTMLElement;
  cue(cue: Cue, value: string): Promise<unknown>;
  /** Runs the transcript again with another value for a setting in its first line. */
  set(name: string, value: string): void;
  state(): FigureState | null;
}

export const figureHandles = new WeakMap<Element, FigureHandle>();

/**
 * Returns the nearest player whose id is in a link's `figure` attribute, since a list of posts may repeat an id.
 * Within the closest ancestor that has any, that is the last one before the link, or else the first. It matches
 * the tag too, since a heading may have the same id.
 */
export function findLinkedFigure(link: Element): FigureHandle | undefined {
  const id = CSS.escape(link.getAttribute('figure') ?? '');
  if (!id) return undefined;
  const isBefore = (figure: Element) =>
    link.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_PRECEDING;
  for (let ancestor = link.parentNode; ancestor; ancestor = ancestor.parentNode) {
    const figures = [...ancestor.querySelectorAll(`hashslot-player#${id}`)];
    const figure = figures.findLast(isBefore) ?? figures[0];
    if (figure) return figureHandles.get(figure);
  }
  return undefined;
}

/**
 * The reason in events and rejections when the iframe never answers. It is the one error that readers can
 * meet without a mistake by the author.
 */
export const NO_ANSWER_REASON = 'the site does not answer';
