// The moves of a puzzle on its picture: at which servers each is found, and whether it can be made now. Pure.
import { withoutConnection } from '../../../engine/names';
import type { Action } from '../../../engine/record';
import { possible } from '../../../story/offers/allowed';
import type { OfferContext } from '../../../story/offers/offer';

export interface BoardMove {
  /** Its position among the puzzle's moves. */
  readonly index: number;
  readonly action: Action;
  /** Without any, it is a button. */
  readonly servers: readonly string[];
  readonly isPossible: boolean;
}

function namesIn(action: Action): readonly string[] {
  if (action.type === 'cut' || action.type === 'heal') return [...(action.from ?? []), ...(action.to ?? [])];
  if (action.type === 'operate') return action.argv[0] === 'scale-out' ? action.argv.slice(1) : [];
  return 'id' in action ? [withoutConnection(action.id)] : [];
}

export function boardOf(actions: readonly Action[], context: OfferContext): readonly BoardMove[] {
  const now = possible(
    actions.map((action) => ({ action, node: null })),
    context,
  );
  return actions.map((action, index) => ({
    index,
    action,
    servers: namesIn(action).filter((name) => context.nodes.some((node) => node.name === name)),
    isPossible: now.some((one) => one.action === action),
  }));
}

export const movesAt = (board: readonly BoardMove[], server: string): readonly BoardMove[] =>
  board.filter(({ servers, isPossible }) => isPossible && servers.includes(server));

/** What a tap on a server does. It is the same for all servers, so that a player knows it before the tap. */
export function tapOf(board: readonly BoardMove[]): 'kill' | 'toggle' | 'menu' {
  const types = board.filter(({ servers }) => servers.length > 0).map(({ action }) => action.type);
  if (types.every((type) => type === 'kill')) return 'kill';
  return types.every((type) => type === 'kill' || type === 'restart') ? 'toggle' : 'menu';
}
