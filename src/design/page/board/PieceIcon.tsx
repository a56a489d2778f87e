// The picture of a master, a replica or a sentinel, with its name.
import type { Role } from '../../design.ts';
import {
  CROWN_PATH,
  MASTER_RADIUS,
  MAX_NAME_INSIDE,
  REPLICA_RADIUS,
  SENTINEL_PATH,
  shardColour,
} from '../../shapes.ts';

interface Props {
  readonly role: Role;
  readonly name?: string;
  /** The index of its master among the masters. */
  readonly shard?: number;
}

export function PieceIcon({ role, name = '', shard = 0 }: Props) {
  return (
    <svg
      className="piece-icon"
      data-piece={role}
      viewBox="-28 -42 56 70"
      color={shardColour(shard)}
      aria-hidden="true"
    >
      {role === 'sentinel' ? (
        <path d={SENTINEL_PATH} />
      ) : (
        <circle r={role === 'master' ? MASTER_RADIUS : REPLICA_RADIUS} />
      )}
      {role === 'master' && <path d={CROWN_PATH} />}
      {name.length <= MAX_NAME_INSIDE && <text dy="0.35em">{name}</text>}
    </svg>
  );
}
