// The verdict on a model: how it is now, else the smallest loss that stops it; and the gaps that could change that.
// Boundary: rules only, so it is there at once. scenarios.ts plans the trials that measure the rest.
import type { ManagedService, Symptom } from '../read';
import type { CommandStep } from './step';
import { isStaleView } from '../read/symptomTypes';
import type { Assumption } from './assumptions';
import { judge, stops } from './judge';
import type { Ruling } from './judge';
import { layoutOf } from './layout';
import type { Layout } from './layout';
import { domainsOf, lossesOf } from './losses';
import type { Loss } from './losses';
import { modelOf } from './model';
import type { Model } from './model';
import { emptiedByRestart } from './scenarios';
import { failoverUnderWay, lastCopyIn, promotionIn, symptomIn } from './symptoms';

export type AuditVerdict =
  /** Some keys cannot be written, and that lasts until a person acts. */
  | { readonly type: 'downNow'; readonly ruling: Ruling }
  /** Some keys cannot be written, and a replica should end that by itself. */
  | { readonly type: 'failingOver'; readonly ruling: Ruling }
  /** A server says that it does not serve, and the other texts do not show why. */
  | { readonly type: 'reportedDown'; readonly symptom: Symptom }
  /** Something else is wrong that the model does not have, so how it is now cannot be judged. */
  | { readonly type: 'unexplained'; readonly symptom: Symptom }
  /** The master runs, and the sentinels flag it as down. */
  | { readonly type: 'unreached'; readonly ruling: Ruling }
  /** Two masters take writes for the same keys. */
  | { readonly type: 'twoMasters'; readonly masters: readonly string[] }
  /** The provider replaces masters by rules of its own. */
  | { readonly type: 'managed'; readonly service: ManagedService }
  /** The smallest loss that stops it. A pair only if no server, host or zone does. */
  | { readonly type: 'fatal'; readonly loss: Loss }
  /** No server, known host, known zone or pair of servers stops it. */
  | { readonly type: 'survives' };

export interface Audit {
  readonly model: Model;
  readonly layout: Layout;
  readonly now: Ruling;
  readonly verdict: AuditVerdict;
  /** Empty while it is down until a person acts: every loss would end the same way. */
  readonly losses: readonly Loss[];
  /** Masters that lose all their data in a rolling restart. Empty unless it serves, and by the rules of Redis. */
  readonly emptied: readonly string[];
  /** Whether every process has a known host, and a known zone. If not, no verdict is an all-clear. */
  readonly isPlaced: { readonly hosts: boolean; readonly zones: boolean };
  /** Unanswered assumptions with a likely other value that changes the verdict, and guesses that only a text can replace. Guesses come first. */
  readonly deciding: readonly Assumption[];
  /** The commands that fill these gaps, each once. */
  readonly asks: readonly CommandStep[];
}

export function auditOf(model: Model): Audit {
  const layout = layoutOf(model);
  const now = judge(layout);
  const losses = stops(now) ? [] : lossesOf(layout);
  const usual = fatalIn(layout);
  const decides = ({ key, alternatives, isAnswered, isGuess }: Assumption): boolean => {
    if (key === 'harmless') return true;
    if (isAnswered || alternatives.length === 0) return isGuess && !isAnswered;
    return alternatives.some((value) => {
      const other = modelOf(model.topology, { ...model.answers, [key]: value });
      return 'config' in other && fatalIn(layoutOf(other)) !== usual;
    });
  };
  const deciding = model.assumptions
    .filter(decides)
    .toSorted((a, b) => Number(b.isGuess) - Number(a.isGuess));
  const asks = new Map(deciding.flatMap(({ ask }) => (ask ? [[ask.argv.join(' '), ask]] : [])));
  const { servers } = model.config;
  const isPlaced = { hosts: servers.every(({ host }) => host), zones: servers.every(({ zone }) => zone) };
  const verdict = verdictOf(model, now, losses);
  const emptied = now.rule === 'served' && !model.topology.managed ? emptiedByRestart(model, layout) : [];
  return { model, layout, now, verdict, losses, emptied, isPlaced, deciding, asks: [...asks.values()] };
}

/** `isFatal` may know more than the rules: trials can show that a loss stays down. */
export function verdictOf(
  { topology, config, dead, ignored }: Model,
  now: Ruling,
  losses: readonly Loss[],
  isFatal = (loss: Loss): boolean => stops(loss.ruling),
): AuditVerdict {
  const urgent = failoverUnderWay(topology) ?? promotionIn(topology) ?? lastCopyIn(topology);
  if (urgent) return { type: 'reportedDown', symptom: urgent };
  if (now.rule === 'unreached') return { type: 'unreached', ruling: now };
  if (stops(now)) return { type: 'downNow', ruling: now };
  if (now.rule === 'open') return { type: 'failingOver', ruling: now };
  const down = symptomIn(topology, 'down');
  const doubt = symptomIn(topology, 'doubt');
  // Without full coverage, such a master goes on serving its own slots.
  const mayServe = !config['cluster-require-full-coverage'] && topology.clusterState !== 'fail';
  if (down && isStaleView(down.kind) && mayServe) return { type: 'unexplained', symptom: down };
  if (down) return { type: 'reportedDown', symptom: down };
  const running = topology.servers.filter(({ name, role }) => role === 'master' && !dead.includes(name));
  const losers = running.filter(({ name }) =>
    ignored.some((one) => one.what === 'claim' && one.name === name),
  );
  const overlaps = (a: (typeof running)[number], b: typeof a): boolean =>
    a.slots.some(([first, last]) => b.slots.some((range) => range[0] <= last && first <= range[1]));
  const rivals =
    config.deployment === 'cluster'
      ? running.filter((one) => losers.some((loser) => overlaps(one, loser)))
      : running;
  const isProven = topology.symptoms.every(({ kind }) => kind !== 'sameMaster');
  if (rivals.length > 1 && isProven) return { type: 'twoMasters', masters: rivals.map(({ name }) => name) };
  if (doubt) return { type: 'unexplained', symptom: doubt };
  if (topology.managed) return { type: 'managed', service: topology.managed };
  const [loss] = losses.filter(isFatal).toSorted((a, b) => sizeOf(a) - sizeOf(b));
  return loss ? { type: 'fatal', loss } : { type: 'survives' };
}

/** One event is likelier than two, however many servers it takes along. */
const sizeOf = ({ of, roles }: Loss): number =>
  of === 'pair' ? Number.MAX_SAFE_INTEGER : 3 * roles.length + (of === 'zone' ? 2 : Number(of === 'host'));

/** How it is now, and which servers, hosts and zones stop it, as one text. */
function fatalIn(layout: Layout): string {
  const now = judge(layout);
  if (stops(now)) return 'down';
  const servers = [...layout.serving.keys(), ...layout.masterOf.keys()].map((name) => ({
    domain: name,
    names: [name],
  }));
  // A server, a host and a zone may have the same name.
  const fatal = [servers, domainsOf(layout, 'host'), domainsOf(layout, 'zone')].map((cases) =>
    cases.filter(({ names }) => stops(judge(layout, names))).map(({ domain }) => domain),
  );
  return JSON.stringify([now.rule, fatal]);
}
