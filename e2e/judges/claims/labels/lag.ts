// The claim of "keeps up" and of every stated lag: they measure a replica against its group, not against the server before it.
import { ledgerRows, totals } from '../../../../src/engine/survey/observers';
import type { Clauses } from '../headlines/truth';
import type { Said } from './shared';
import type { Truth } from './truth';

/** The whole ledger is too slow to read at every screen, and a replica that lacks writes lacks the latest. */
const LATEST = 40;
/** A write may take this long to reach a replica that keeps up, µs. */
export const UNDER_WAY = 50_000;

/** The age of the oldest recent write that it lacks, and that the group's master has. Without a living master, any server counts. */
export function lackedFor({ name, node, screen }: Said, truth: Truth): number {
  const { state } = truth;
  const owner = screen.look.ring.find(({ shard }) => shard === node.shard)?.owner;
  const isLed = owner && truth.process(owner).status !== 'dead' && truth.server(owner).master === null;
  const holders = isLed ? [owner] : truth.slotted ? [] : truth.named('server');
  const from = Math.max(1, totals(state).writesAcknowledged - LATEST + 1);
  const lacked = ledgerRows(state, { from, count: LATEST }).find(
    ({ on, lost }) => lost === null && !on.includes(name) && holders.some((holder) => on.includes(holder)),
  );
  return lacked ? state.now - lacked.at : 0;
}

/** What the accessible name and the details say in figures. */
export function lagClauses(said: Said, truth: Truth): Clauses {
  const { lag, behind } = said.status;
  if (lag === null && behind === null) return {};
  const age = lackedFor(said, truth);
  return {
    'it lacks no write that is older than its lag': behind === null || age <= behind,
    'it is 0 bytes behind': lag !== 0 || age < UNDER_WAY,
  };
}

/** Each server up to the head of its chain runs and has its link, and the head is a master. */
export function isFedByMaster(name: string, truth: Truth): boolean {
  const chain = new Set([name]);
  for (const each of chain) {
    if (!truth.isUp(each)) return false;
    const link = truth.server(each).master;
    if (link === null) return true;
    const above = truth.masterOf(each);
    if (above === null || link.state !== 'connected') return false;
    chain.add(above);
  }
  return false;
}
