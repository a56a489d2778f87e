// The acknowledged writes that clients will not find if things go on as they are. Source: SPEC W11.
// Boundary: it says which servers keep their data; checkers/risk.ts searches the ledger.
import { contains } from '../checkers/copies.ts';
import type { Ledger } from '../checkers/ledger.ts';
import { countAll, eachAtRisk, isCalm, riskIn, riskInCalm } from '../checkers/risk.ts';
import { watchersIn } from '../checkers/sentinelReach.ts';
import { serversOf } from '../checkers/world.ts';
import type { SeenServer } from '../checkers/world.ts';
import type { Write } from '../checkers/write.ts';
import type { RunState } from '../kernel/state.ts';
import { lasting } from './fates.ts';
import { survivors } from './survivors.ts';
import type { Choices } from './survivors.ts';

type ActingMasterLookup = () => SeenServer | undefined;

/** Returns a test of whether a write is at risk now. Null if none can be. */
function riskNow(
  ledger: Ledger,
  world: RunState,
  choices: Choices,
  acting: ActingMasterLookup,
): ((write: Write) => boolean) | null {
  if (ledger.acknowledged === 0) return null;
  const servers = serversOf(world);
  const isPromoting = watchersIn(world).some(({ group }) => group.failover === 'wait_promotion');
  if (!isPromoting && isCalm(world, servers)) return ledger.isShaken ? riskInCalm(ledger, world) : null;
  const keeping = servers[0]?.cluster
    ? lasting(world, ledger.histories)
    : survivors(world, choices, acting());
  return riskIn(ledger, world, keeping);
}

/** W11. Counts the acknowledged writes that are at risk. */
export function writesAtRisk(
  ledger: Ledger,
  world: RunState,
  choices: Choices,
  acting: ActingMasterLookup,
): number {
  const isAtRisk = riskNow(ledger, world, choices, acting);
  return isAtRisk ? countAll(ledger, isAtRisk) : 0;
}

/** A callback for a write at risk. `count` includes the older writes that are folded into it. */
export type RiskVisitor = (write: Write, server: string, count: number) => void;

/** W13. Visits each write at risk, with the name of the server at which it is shown. */
export function eachAtRiskOn(
  ledger: Ledger,
  world: RunState,
  choices: Choices,
  acting: ActingMasterLookup,
  visit: RiskVisitor,
): void {
  const isAtRisk = riskNow(ledger, world, choices, acting);
  if (!isAtRisk) return;
  const servers = serversOf(world);
  const byName = new Map(servers.map((seen) => [seen.name, seen]));
  eachAtRisk(ledger, isAtRisk, (write, count) => {
    const has = (seen?: SeenServer) => seen !== undefined && contains(ledger.histories, seen.server, write);
    const name = has(byName.get(write.by)) ? write.by : (servers.find(has)?.name ?? write.by);
    visit(write, name, count);
  });
}
