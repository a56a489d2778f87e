// What a link in the text can ask of its figure. Boundary: no part of the element's public surface.
import type { Cue } from './messages';
import type { Totals } from './types';

/** What the frame says whenever it may have changed. */
export interface FigureState {
  readonly totals: Totals;
  /** The totals as they stand in a sentence. */
  readonly numbers: Readonly<Record<string, string | undefined>>;
  readonly headline: string;
  /** For each mark, whether the figure stands still there, in the author's run. */
  readonly marks: Readonly<Record<string, boolean | undefined>>;
  /** Whether it has a use for a clicker's keys. A site of an earlier release does not say. */
  readonly beats?: Readonly<Record<'next' | 'back', boolean>>;
}

export interface Directed {
  readonly element: HTMLElement;
  cue(cue: Cue, value: string): Promise<unknown>;
  /** Runs the transcript again with another setting in its first line. */
  set(name: string, value: string): void;
  state(): FigureState | null;
}

export const directed = new WeakMap<Element, Directed>();

/** The figure that a link names. A heading may have the same id. */
export function figureOf(link: Element): Directed | undefined {
  const id = CSS.escape(link.getAttribute('figure') ?? '');
  const figure = id && (link.getRootNode() as ParentNode).querySelector(`hashslot-player#${id}`);
  return figure ? directed.get(figure) : undefined;
}

/** The reason in events and rejections. It is the one that readers meet without an author's mistake. */
export const NO_ANSWER = 'the site does not answer';
