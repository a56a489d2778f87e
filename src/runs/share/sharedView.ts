// How a run was shown when it was shared. A missing or invalid value is as on a first visit.
// Boundary: language and colours are the reader's own.
import { MAX_SPEED, MIN_SPEED } from '../urls/query.ts';

export interface SharedView {
  readonly playing: boolean;
  /** The playback speed, in virtual seconds per wall second. */
  readonly speed: number;
  readonly director: boolean;
  readonly selection: string | null;
  /** The process whose beliefs the stage shows. */
  readonly as?: string;
  /** The open panels, by name. */
  readonly panels: readonly string[];
  /**
   * The instants (µs) of the actions that only recreate the state of a pasted deployment. They are not the
   * user's actions.
   */
  readonly setUp?: readonly number[];
  /** The followed key, written as in the query of a link. Only a file has it. */
  readonly follow?: string;
  /** The title that a person has given the comparison. It is plain text. */
  readonly title?: string;
  /** In a compared run: the instant (µs) from which the comparison's result counts. */
  readonly since?: number;
}

export const MAX_TITLE_LENGTH = 100;

const MAX_PANELS = 20;

export function readView(input: unknown): SharedView {
  const fields = (typeof input === 'object' && input !== null ? input : {}) as Record<string, unknown>;
  const { playing, speed, director, selection, as, panels, setUp, follow, title, since } = fields;
  const isSpeed = typeof speed === 'number' && speed >= MIN_SPEED && speed <= MAX_SPEED;
  return {
    playing: playing === true,
    speed: isSpeed ? speed : 1,
    director: director !== false,
    selection:
      typeof selection === 'string' &&
      /^[a-z]\d{1,4}(?:-[a-z]\d{1,4}|>[a-z]\d{1,4}@\d{1,16})?$/.test(selection)
        ? selection
        : null,
    panels: Array.isArray(panels) ? panels.filter(isPanel).slice(0, MAX_PANELS) : [],
    ...(typeof as === 'string' && { as }),
    ...(Array.isArray(setUp) && { setUp: setUp.filter(isInstant) }),
    ...(typeof follow === 'string' && { follow }),
    ...titleIn(title),
    ...(isInstant(since) && { since }),
  };
}

/** Returns `{ title }` as one line within the limit, to spread into a `SharedView`. It is empty without a title. */
export function titleIn(given: unknown): Pick<SharedView, 'title'> {
  const letters = typeof given === 'string' ? Array.from(given.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim()) : [];
  return letters.length > 0 ? { title: letters.slice(0, MAX_TITLE_LENGTH).join('') } : {};
}

const isInstant = (at: unknown): at is number => Number.isSafeInteger(at);

/**
 * Returns `{ setUp }` without duplicate instants, to spread into a `SharedView`. It is empty if none are
 * given.
 */
export const setUpIn = (setUp?: readonly number[]): Pick<SharedView, 'setUp'> =>
  setUp ? { setUp: [...new Set(setUp)] } : {};

const isPanel = (name: unknown): name is string => typeof name === 'string' && /^[a-zA-Z]{1,20}$/.test(name);
