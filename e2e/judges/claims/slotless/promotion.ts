// The claim that the cost under the news of a promotion is that of this promotion.
import type { Cost } from '../../../../src/i18n';
import type { Screen } from '../../screens';
import type { Clauses } from '../headlines/truth';
import { lastNote } from './truth';

/** Whether sentinels had begun a failover by themselves, and had not finished it, before that note. */
function answersFault({ run: { notes } }: Screen, n: number): boolean {
  const earlier = notes.filter((note) => note.n < n);
  const downs = new Set(earlier.flatMap((note) => (note.type === '+odown' ? note.n : [])));
  const latest = new Map(
    earlier.flatMap((note) =>
      note.type === '+try-failover' || note.type === '+failover-end' ? [[note.process, note] as const] : [],
    ),
  );
  return [...latest.values()].some(({ causes }) => causes.some((cause) => downs.has(cause)));
}

/** A change begins with the outage in which the server is promoted, or else with the promotion. */
export function ownCostClauses(node: string, cost: Cost, screen: Screen): Clauses {
  const { simulation, notes } = screen.run;
  const promotion = lastNote(screen, node, 'becameMaster');
  if (!promotion) return {};
  const { outages, since } = simulation.service();
  const periods = since === null ? outages : [...outages, [since, simulation.now] as const];
  const outage = periods.find(([from, to]) => from <= promotion.at && promotion.at <= to);
  if (!outage && answersFault(screen, promotion.n)) return {};
  const start = outage?.[0] ?? promotion.at;
  const lostBefore = notes.filter(({ type, at }) => type === 'writeLost' && at < start).length;
  const unserved = periods.reduce((sum, [from, to]) => sum + (from >= start ? to - from : 0), 0);
  return {
    'no write was lost before the change began': cost.lost <= simulation.ledger().lost - lostBefore,
    'no outage was over before the change began': cost.unserved <= unserved + 500,
  };
}
