// Computes the traces that changes leave in the Shards view until the next action: which keys have moved, and the
// outline in a moved replica's old place, with an arrow to its new one. Pure.
import type { KeyMove, ReplicaMove, TroubleView } from '../../engine/survey/view.ts';
import { shardsTextsOf } from '../../i18n/lazy/shards.ts';
import { shardOf } from '../../story/state/servers.ts';
import { displayName } from '../diagram/abbreviations.ts';
import { centreOf, roundedBoxPath } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import type { LineShape, TextShape } from '../diagram/shapes.ts';
import { quietText } from '../diagram/textBounds.ts';
import { cardOf } from './cards.ts';
import { lineBetweenCards } from './routes.ts';
import type { AreaShape, NodeCard, ShardsSceneRequest } from './shapes.ts';

/** Returns the moves of keys between running masters. Beside the hollow squares of a modulo, none is shown. */
export function keyMovesShown({ input, layout }: ShardsSceneRequest): readonly KeyMove[] {
  if (input.hidesConditions || layout.modulo > 0) return [];
  const isRunningMaster = (name: string): boolean =>
    input.nodes.some((node) => node.name === name && node.role === 'master' && node.process !== 'dead');
  return (input.data?.placement?.keyMoves ?? []).filter(
    ({ from, to, keys }) => keys > 0 && isRunningMaster(from) && isRunningMaster(to),
  );
}

/** Whether the application's trouble has lasted until the last action, or has come after it. */
export const isSinceAction = ({ lastAt }: TroubleView, { data }: StageInput): boolean =>
  lastAt >= (data?.changedAt ?? Infinity);

/** Returns a card in the place that a replica has left, or null if the grid has no such free place. */
function vacatedCard(
  move: ReplicaMove,
  card: NodeCard,
  { input, layout }: ShardsSceneRequest,
): NodeCard | null {
  const { cards, zones, gap, grid } = layout;
  const oldColumn = cards.find(({ name, isApart }) =>
    input.nodes.some((node) => node.name === name && !isApart && shardOf(node) === move.shard),
  );
  if (!oldColumn || oldColumn.column === card.column) return null;
  const { column } = oldColumn;
  // A replica stays in its zone.
  const row = zones.length > 0 ? card.row : move.row;
  const above = cards.find((each) => each.row === row - 1 && !each.isGrouped)?.cell;
  const top =
    cards.find((each) => each.row === row && !each.isGrouped)?.box.top ?? (above && above.bottom + gap.y);
  if (
    top === undefined ||
    oldColumn.isGrouped ||
    cards.some((each) => each.column === column && each.row === row)
  )
    return null;
  const box = { ...oldColumn.box, top, bottom: top + card.box.bottom - card.box.top };
  return box.bottom > grid.bottom + 1
    ? null
    : { ...card, name: `${card.name} before`, column, row, box, cell: box };
}

export function replicaTraces(
  request: ShardsSceneRequest,
): { area: AreaShape; line: LineShape; texts: TextShape[] }[] {
  const { input, layout, type, measure } = request;
  const moves = input.hidesConditions || layout.hidden > 0 ? [] : (input.data?.placement?.replicaMoves ?? []);
  return moves.flatMap((move) => {
    const card = cardOf(move.name, layout);
    const old = card && vacatedCard(move, card, request);
    if (!card || !old) return [];
    const { box } = old;
    const [from, to] = [
      { ...old, ...centreOf(box) },
      { ...card, ...centreOf(card.box) },
    ];
    const text = shardsTextsOf(input.texts)
      .wasHere(displayName(move.name))
      .find((each) => measure(each, 'plain', type.facts) < box.right - box.left - 4);
    return {
      area: { kind: 'vacated', shard: move.shard, path: roundedBoxPath(box, 0.7 * layout.em) },
      line: {
        kind: 'replica',
        tone: 'ink',
        ends: [move.name],
        path: lineBetweenCards(from, to, false, layout),
      },
      texts: text ? [{ ...quietText(old.name, text, centreOf(box), type), anchor: 'middle' }] : [],
    };
  });
}
