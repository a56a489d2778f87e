// Turns a world into a design, and a design into the config of its world. Pure.
import { parseConfig } from '../engine/config.ts';
import type { Config, ConfigError } from '../engine/config.ts';
import { inOrder, isSentinelName } from '../engine/names.ts';
import type { GivenServer } from '../engine/servers.ts';
import { slotsOfMaster } from '../export/compose/atStart.ts';
import type { SeededWorld } from '../runs/transcript/script.ts';
import { majorityOf, piecesWith, timeoutMsOf, timeoutSettingOf } from './design.ts';
import type { Design, Piece } from './design.ts';
import { mastersOf } from './replicas.ts';
import { serversIn } from './stageWorld.ts';

const USUAL_ZONES: readonly string[] = ['z1', 'z2', 'z3'];

/** Returns the zones of these servers. If they are called z1, z2 …, there are at least the usual three. */
function zonesOf(servers: readonly GivenServer[]): readonly string[] {
  const own = servers.flatMap(({ zone }) => zone ?? []);
  const areNumbered = own.every((zone) => /^z\d+$/.test(zone));
  return [...new Set([...own, ...(areNumbered ? USUAL_ZONES : [])])].toSorted(inOrder);
}

/**
 * Gives a zone to each server that has none, as `zones=3` does: masters and sentinels in turn, and replicas from
 * the zone after their master's on.
 */
function zonesByName(servers: readonly GivenServer[], zones: readonly string[]): ReadonlyMap<string, string> {
  const placed = new Map<string, string>();
  const turns = new Map<string, number>();
  const isReplica = ({ master }: GivenServer): number => Number(Boolean(master));
  for (const { name, master, zone } of servers.toSorted((a, b) => isReplica(a) - isReplica(b))) {
    const group = master ?? (isSentinelName(name) ? ' sentinels' : ' masters');
    const turn = turns.get(group) ?? (master ? zones.indexOf(placed.get(master) ?? '') + 1 : 0);
    turns.set(group, turn + 1);
    placed.set(name, zone ?? zones[turn % zones.length] ?? '');
  }
  return placed;
}

/** Forgets the replicas' masters if dealing them gives the same, so that they follow later moves. */
function withoutNeedlessChoices(pieces: readonly Piece[], zones: readonly string[]): readonly Piece[] {
  const free = pieces.map(({ master: _, ...piece }) => piece);
  const dealt = mastersOf({ pieces: free, zones });
  return pieces.every(({ name, master }) => dealt.get(name) === master) ? free : pieces;
}

export function designOf({ config: given, seed }: SeededWorld): Design {
  const isCounted = given.servers.length === 0;
  const config = isCounted ? { ...given, zones: given.zones || USUAL_ZONES.length } : given;
  const servers = serversIn(config);
  const zones = zonesOf(servers);
  const placed = zonesByName(servers, zones);
  const pieces = servers.map(({ name, master, zone: _, ...details }): Piece => {
    const role = isSentinelName(name) ? 'sentinel' : master ? 'replica' : 'master';
    return { name, role, zone: placed.get(name) ?? '', master: master ?? undefined, details };
  });
  const timeout = timeoutSettingOf(config);
  const hasOwnQuorum = config.deployment === 'sentinel' && config.quorum !== majorityOf(config.sentinels);
  return {
    config,
    seed,
    zones,
    pieces: withoutNeedlessChoices(pieces, zones),
    isCounted,
    timeoutMs: timeout && config[timeout.field] !== timeout.defaultMs ? config[timeout.field] : null,
    quorum: hasOwnQuorum ? config.quorum : null,
    wasDealt: servers.length > 1 && (isCounted ? given.zones === 0 : servers.some(({ zone }) => !zone)),
  };
}

function serversOf(design: Design): readonly GivenServer[] {
  const masters = piecesWith(design, 'master');
  const masterOf = mastersOf(design);
  const dealsSlots = design.config.deployment === 'cluster' && masters.every(({ details }) => !details.slots);
  return design.pieces.map((piece) => ({
    ...piece.details,
    ...(dealsSlots &&
      piece.role === 'master' && { slots: slotsOfMaster(masters.indexOf(piece), masters.length) }),
    name: piece.name,
    zone: piece.zone,
    master: masterOf.get(piece.name) ?? null,
  }));
}

/** Returns the config of a design, or its first invalid field. Null if it has no master. */
export function configOf(design: Design): Config | ConfigError | null {
  const { config, isCounted, quorum } = design;
  if (piecesWith(design, 'master').length === 0) return null;
  const timeout = timeoutSettingOf(config);
  return parseConfig({
    ...config,
    ...(timeout && { [timeout.field]: timeoutMsOf(design) }),
    ...(config.deployment === 'sentinel' && {
      quorum: quorum ?? majorityOf(piecesWith(design, 'sentinel').length),
    }),
    servers: isCounted ? [] : serversOf(design),
  });
}

/** Returns the world of a design, or null if it cannot run. */
export function worldOf(design: Design): SeededWorld | null {
  const config = configOf(design);
  return config && !('field' in config) ? { config, seed: design.seed } : null;
}
