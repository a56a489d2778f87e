// The small designs that a player can make in a level of the shop, for the search at night.
import { addPiece, removePiece } from '../../design/edits.ts';
import type { Design } from '../../design/design.ts';
import { withDisk, withWritesOnlyWithReplica } from '../../design/settings.ts';
import { startOf } from '../play/levelDesigns.ts';

/** The pieces of each role are the digits of their zones. */
export interface Shape {
  readonly masters: string;
  readonly replicas: string;
  readonly sentinels: string;
  readonly hasLog: boolean;
  readonly hasGuard: boolean;
  readonly timeoutMs: number | null;
}

/** The masters and the replicas of each level, without mirror images. */
const servers: readonly (readonly string[])[] = [
  ['1/'],
  ['1/', '1/1', '1/2', '12/'],
  ['1/2', '1/12', '1/22', '1/23', '12/3', '123/'],
  ['1/23', '12/12', '12/1233', '123/', '123/12', '123/123', '123/112', '112/233', '1123/23'],
];
const SENTINELS = ['', '1', '2', '3', '23', '123', '122'];
const TIMEOUTS_MS = [500, 1000, 3000, 5000];

function designFor(shape: Shape): Design {
  let design = removePiece(startOf(['standalone seed=7']), 'n1');
  for (const role of ['master', 'replica', 'sentinel'] as const)
    for (const zone of shape[`${role}s`]) design = addPiece(design, role, `z${zone}`);
  design = withWritesOnlyWithReplica(withDisk(design, shape.hasLog ? 'log' : 'nothing'), shape.hasGuard);
  return { ...design, timeoutMs: shape.timeoutMs };
}

export const smallDesigns = (level: number) =>
  (servers[level - 1] ?? [])
    .map((text) => text.split('/'))
    .flatMap(([masters = '', replicas = '']) =>
      (masters.length > 1 ? [''] : SENTINELS).map((sentinels) => ({ masters, replicas, sentinels })),
    )
    .flatMap((pieces) =>
      ((pieces.masters + pieces.sentinels).length > 1 && pieces.replicas ? TIMEOUTS_MS : [null]).map(
        (timeoutMs) => ({
          ...pieces,
          timeoutMs,
        }),
      ),
    )
    .flatMap((shape) => [true, false].map((hasLog) => ({ ...shape, hasLog })))
    .flatMap((shape) => [true, false].map((hasGuard): Shape => ({ ...shape, hasGuard })))
    .map((shape) => ({ shape, design: designFor(shape) }));
