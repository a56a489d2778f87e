// Maps a puzzle's moves to the servers in its picture, and says whether each can be made now. Pure.
import { withoutConnection } from '../../../engine/names.ts';
import type { Action } from '../../../engine/record.ts';
import { applicableAllowedActions } from '../../../offers/available/allowedActions.ts';
import type { OfferContext } from '../../../offers/actions/offer.ts';

export interface BoardMove {
  /** The move's index among the puzzle's moves. */
  readonly index: number;
  readonly action: Action;
  /** The servers on which the move can be tapped. A move without any gets a button. */
  readonly servers: readonly string[];
  readonly isPossible: boolean;
}

function processesInAction(action: Action): readonly string[] {
  if (action.type === 'cut' || action.type === 'heal') return [...(action.from ?? []), ...(action.to ?? [])];
  if (action.type === 'operate') return action.argv[0] === 'scale-out' ? action.argv.slice(1) : [];
  return 'id' in action ? [withoutConnection(action.id)] : [];
}

/**
 * Returns a `BoardMove` for each move of a puzzle. `actions` has the first action of each move. If only one
 * server has moves, there is no server to choose, so all moves get buttons.
 */
export function buildPuzzleBoard(actions: readonly Action[], context: OfferContext): readonly BoardMove[] {
  const possibleNow = applicableAllowedActions(
    actions.map((action) => ({ action, node: null })),
    context,
  );
  const serversOf = (action: Action): readonly string[] =>
    processesInAction(action).filter((name) => context.nodes.some((node) => node.name === name));
  const hasChoice = new Set(actions.flatMap(serversOf)).size > 1;
  return actions.map((action, index) => ({
    index,
    action,
    servers: hasChoice ? serversOf(action) : [],
    isPossible: possibleNow.some((one) => one.action === action),
  }));
}

export const possibleMovesAt = (board: readonly BoardMove[], server: string): readonly BoardMove[] =>
  board.filter(({ servers, isPossible }) => isPossible && servers.includes(server));

/**
 * Returns what a tap on a server does: kill it, kill or restart it (`toggle`), or open a menu. It is the same
 * for all servers, so that a player knows it before tapping.
 */
export function tapBehaviorOf(board: readonly BoardMove[]): 'kill' | 'toggle' | 'menu' {
  const types = board.filter(({ servers }) => servers.length > 0).map(({ action }) => action.type);
  if (types.every((type) => type === 'kill')) return 'kill';
  return types.every((type) => type === 'kill' || type === 'restart') ? 'toggle' : 'menu';
}
