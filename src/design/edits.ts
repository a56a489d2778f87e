// What a person does to the pieces of a design. Each function returns a new design. Pure.
import { configFields, isConfigError, parseConfig } from '../engine/config.ts';
import type { Config, ConfigError } from '../engine/config.ts';
import { hasSlots, piecesWith, roles } from './design.ts';
import type { Design, Piece, Role } from './design.ts';
import { designOf, worldOf } from './world.ts';

export const MAX_SENTINELS = 99;

function deploymentOf(design: Pick<Design, 'pieces'>): Config['deployment'] {
  if (piecesWith(design, 'master').length > 1) return 'cluster';
  if (piecesWith(design, 'sentinel').length > 0) return 'sentinel';
  return piecesWith(design, 'replica').length > 0 ? 'replication' : 'standalone';
}

/** The fields that belong to one deployment. The board writes the timeout and the quorum anew. */
const deploymentFields = ['cluster-node-timeout', 'down-after-milliseconds', 'quorum', 'sentinels'] as const;

const replaced = (design: Design, pieces: readonly Piece[]): Design => ({
  ...design,
  pieces,
  isCounted: false,
  wasDealt: false,
  hasLostSentinels: false,
});

/**
 * Returns a design with other pieces, and the deployment that they make. A cluster has no sentinels. Ports and
 * epochs follow from the order again, and the slots are dealt anew if the masters have changed.
 */
function withPieces(design: Design, given: readonly Piece[]): Design {
  const deployment = deploymentOf({ pieces: given });
  const masters = piecesWith({ pieces: given }, 'master').map(({ name }) => name);
  const keepsSlots =
    deployment === design.config.deployment &&
    masters.length === piecesWith(design, 'master').length &&
    given.some(hasSlots);
  // Only outside a cluster can a replica follow a replica.
  const followable = deployment === 'cluster' ? masters : given.map(({ name }) => name);
  const sorted = roles.flatMap((role) =>
    role === 'sentinel' && deployment === 'cluster' ? [] : piecesWith({ pieces: given }, role),
  );
  const firstSentinel = sorted.findIndex(({ role }) => role === 'sentinel');
  const pieces = sorted.map((piece, index): Piece => {
    const {
      ip = design.config.ip,
      port,
      bus,
      slots,
      epoch: _,
      unlinked: _unlinked,
      ...details
    } = piece.details;
    return {
      ...piece,
      name: piece.role === 'sentinel' ? `s${index - firstSentinel + 1}` : piece.name,
      master: followable.find((name) => name === piece.master),
      details: {
        ...details,
        ...(ip !== design.config.ip && { ip, port, bus }),
        ...(keepsSlots && slots && { slots }),
      },
    };
  });
  const usual = Object.fromEntries(deploymentFields.map((field) => [field, configFields[field].preset]));
  const config = { ...design.config, ...usual, deployment, formed: true };
  return {
    ...replaced(design, pieces),
    config,
    hasLostSentinels: pieces.length < given.length,
    quorum: deployment === 'sentinel' ? design.quorum : null,
  };
}

export const canAdd = (design: Design, role: Role): boolean =>
  role !== 'sentinel' ||
  (piecesWith(design, 'master').length < 2 && piecesWith(design, 'sentinel').length < MAX_SENTINELS);

export function addPiece(design: Design, role: Role, zone: string): Design {
  if (!canAdd(design, role)) return design;
  const prefix = role === 'sentinel' ? 's' : 'n';
  let number = 1;
  while (design.pieces.some(({ name }) => name === prefix + number)) number++;
  return withPieces(design, [...design.pieces, { name: prefix + number, role, zone, details: {} }]);
}

export const removePiece = (design: Design, name: string): Design =>
  withPieces(
    design,
    design.pieces.filter((piece) => piece.name !== name),
  );

const changePiece = (design: Design, name: string, change: Partial<Piece>): Design =>
  replaced(
    design,
    design.pieces.map((piece) => (piece.name === name ? { ...piece, ...change } : piece)),
  );

export const movePiece = (design: Design, name: string, zone: string): Design =>
  design.pieces.some((piece) => piece.name === name && piece.zone !== zone)
    ? changePiece(design, name, { zone })
    : design;

export const chooseMaster = (design: Design, replica: string, master: string): Design =>
  changePiece(design, replica, { master });

/** Returns a design with so many masters, and replicas for each, dealt over its zones. */
export function withCounts(
  design: Design,
  { masters, replicas }: Pick<Config, 'masters' | 'replicas'>,
): Design | ConfigError {
  const { config = design.config } = worldOf(design) ?? {};
  const hasSentinels = piecesWith(design, 'sentinel').length > 0;
  const unwatched = replicas > 0 ? 'replication' : 'standalone';
  const deployment = masters > 1 ? 'cluster' : hasSentinels ? 'sentinel' : unwatched;
  const zones = Math.min(26, design.zones.length);
  const counted = parseConfig({ ...config, deployment, masters, replicas, zones, spares: 0, servers: [] });
  if (isConfigError(counted)) return counted;
  return { ...designOf({ config: counted, seed: design.seed }), timeoutMs: design.timeoutMs };
}
