// The faults of the scorecard, and the run behind each of its boxes. Pure.
// Boundary: lessons record the names of faults, so what a name does must not change.
import type { Config } from '../engine/config.ts';
import { zoneOf } from '../engine/index.ts';
import { WORKLOAD, isSentinelName } from '../engine/names.ts';
import type { Action, TimedAction } from '../engine/record.ts';
import type { OrderTrial } from '../runs/comparison/trial.ts';
import { micros } from '../offers/actions/offer.ts';
import { at } from '../runs/scenarios/scenario.ts';
import { occupiedZones, piecesWith, serverCount, timeoutMsOf } from './design.ts';
import type { Design } from './design.ts';
import { worldOf } from './world.ts';

export const faults = ['crash', 'power', 'split', 'rush'] as const;
export type Fault = (typeof faults)[number];

export const ORDERS_PER_S = 20;
export const FAULT_AT_S = 2;
/** How long each fault lasts. */
export const FAULT_S: Readonly<Record<Fault, number>> = { crash: 1, power: 40, split: 40, rush: 20 };
const AFTERMATH_S = 25;
export const RUSH_ORDERS_PER_S = 240;
/** Servers are slow only in the rush. In a split, they would stall on the commands that pile up. */
export const RUSH_COMMAND_US = 10_000;
const RUSH_CONNECTIONS = 4;

export const MAX_SCORED_SERVERS = 100;
export const MAX_SCORED_ZONES = 6;
/** Allows a cluster of 100 servers a timeout of 3 s. `countOrders` stops a run that is long for another reason. */
const MAX_HEARTBEATS_PER_S = 15_000;
const CRON_MS = 100;

export const hasTooManyServersOrZones = (design: Design): boolean =>
  serverCount(design) > MAX_SCORED_SERVERS || occupiedZones(design).length > MAX_SCORED_ZONES;

/** Estimates the pings, pongs and hello messages of one second, which are most of a large run's work. */
function heartbeatsPerS(design: Design): number {
  const [servers, sentinels] = [serverCount(design), piecesWith(design, 'sentinel').length];
  const timeoutMs = timeoutMsOf(design) ?? Infinity;
  const pings = (pairs: number, periodMs: number): number => (2 * pairs * 1000) / Math.max(CRON_MS, periodMs);
  if (design.config.deployment === 'cluster') return pings(servers * (servers - 1), timeoutMs / 2);
  const hellos = (sentinels * servers * sentinels) / 2; // every 2 s, through each server to each sentinel
  return hellos + pings(sentinels * (servers + sentinels - 1), Math.min(1000, timeoutMs));
}

export const isTooLarge = (design: Design): boolean =>
  hasTooManyServersOrZones(design) || heartbeatsPerS(design) > MAX_HEARTBEATS_PER_S;

/** One run of the scorecard. The rush strikes all zones, so it has none. */
export interface Box {
  readonly fault: Fault;
  readonly zone: string | null;
  readonly run: OrderTrial;
}

function runOf(
  config: Config,
  seed: number,
  fault: Fault,
  begin: readonly Action[],
  end: Action,
): OrderTrial {
  const overAt = FAULT_AT_S + FAULT_S[fault];
  const timeline: TimedAction[] = [
    ...begin.map((action) => ({ at: at(FAULT_AT_S), action })),
    { at: at(overAt), action: end },
  ];
  return { config, seed, timeline, end: at(overAt + AFTERMATH_S) };
}

const withoutPassword = ({ requirepass: _, masterauth: _auth, ...others }: Config['parameters']) => others;

/** The simulated shop cannot log in. So a password is left out of the runs, if all servers have it and know it. */
export function withoutSharedPassword(config: Config): Config {
  const { parameters, servers } = config;
  const listed = servers.filter(({ name }) => !isSentinelName(name));
  const lines =
    listed.length > 0 ? listed.map((one) => ({ ...parameters, ...one.parameters })) : [parameters];
  const password = lines[0]?.['requirepass'];
  const hasReplicas = config.replicas > 0 || listed.some(({ master }) => master !== null);
  const isShared = lines.every(
    (own) => own['requirepass'] === password && (!hasReplicas || own['masterauth'] === password),
  );
  if (!password || !isShared) return config;
  return {
    ...config,
    parameters: withoutPassword(parameters),
    servers: servers.map((one) => ({ ...one, parameters: withoutPassword(one.parameters) })),
  };
}

const cut = (from: readonly string[], to: readonly string[]): Action[] =>
  to.length > 0 ? [{ type: 'cut', from, to, oneWay: false }] : [];

/** Returns the boxes of these faults, row by row. There are none for a design that cannot run. */
export function boxesOf(design: Design, rows: readonly Fault[] = faults): readonly Box[] {
  const world = worldOf(design);
  if (!world) return [];
  const { seed } = world;
  const config: Config = { ...withoutSharedPassword(world.config), app: 'orders', rate: ORDERS_PER_S };
  const zones = occupiedZones(design);
  const idOf = (zone: string): string =>
    zoneOf(config, design.pieces.find((piece) => piece.zone === zone)?.name ?? '') ?? zone;
  function zoneRun(fault: Exclude<Fault, 'rush'>, zone: string): OrderTrial {
    const id = idOf(zone);
    if (fault !== 'split') {
      const stop: Action = { type: fault === 'crash' ? 'kill' : 'unplug', id };
      return runOf(config, seed, fault, [stop], { type: 'restart', id });
    }
    // The client listens to its first sentinel. With those outside in reach, the sentinels' names would decide.
    const outside = piecesWith(design, 'sentinel').filter((piece) => piece.zone !== zone);
    const cuts = [
      ...cut([id], zones.filter((other) => other !== zone).map(idOf)),
      ...cut(
        [WORKLOAD],
        outside.map(({ name }) => name),
      ),
    ];
    return runOf(config, seed, fault, cuts, { type: 'heal' });
  }
  return rows.flatMap((fault): Box[] => {
    if (fault === 'split' && zones.length < 2) return [];
    if (fault !== 'rush') return zones.map((zone) => ({ fault, zone, run: zoneRun(fault, zone) }));
    const slow = { ...config, 'command-time': micros(RUSH_COMMAND_US), connections: RUSH_CONNECTIONS };
    const rush: Action = { type: 'workload', rate: RUSH_ORDERS_PER_S };
    const run = runOf(slow, seed, fault, [rush], { type: 'workload', rate: ORDERS_PER_S });
    return [{ fault, zone: null, run }];
  });
}
