// The shape of a language's sentences about a pasted deployment: the verdict, the losses, and what had to be assumed.
// The page, the report and `hashslot audit` say the same ones.
import { stops } from '../verdict';
import { mayHaveOwners } from '../verdict/assumptions';
import { isMixed } from '../verdict/copying';
import { replicaFilesOf } from '../verdict/recovery';
import { isIdGone, keyHoldersOf, strandedIn, unelectableOf } from '../verdict/keyHolders';
import { sentinelName } from '../verdict/members';
import { lastCopyIn } from '../verdict/symptoms';
import type { Assumption, Audit, Fault, Loss, Model, NoModel, Unsimulated, Verdict } from '../verdict';
import type { End, LossResult, RestartResult } from '../trials/result';
import type { Summary } from '../../runs/study/summary';
import type { Topology, IgnoredFact } from '../read';

export interface VerdictSentences {
  /** Without a full stop. */
  readonly title: string;
  /** The reason, and whether it rests on a guess. */
  readonly line: string;
}

export interface VerdictTexts {
  /** `verdict` may know more than `audit.verdict`; `summary` then has the runs of its loss. */
  readonly verdict: (audit: Audit, verdict?: Verdict, summary?: Summary | null) => VerdictSentences;
  /** What the rules say of the first case of a loss, without a full stop. */
  readonly ifLost: (audit: Audit, loss: Loss) => string;
  /** What cannot be judged because hosts or zones are unknown. '' if all are known. */
  readonly unplaced: (audit: Audit) => string;
  /** What a person can do about the present state. '' if it serves. */
  readonly remedyNow: (audit: Audit) => string;
  /** That the losses leave out what the verdict names. '' if they do not. */
  readonly lossesCaveat: (audit: Audit) => string;
  /** One sentence for a person who plays on from the verdict. */
  readonly unsimulated: (facts: readonly Unsimulated[]) => string;
  /** By the rules of Redis 7.0. */
  readonly rules: (versions: string) => string;
  /** The first case of a loss, as a noun: zone a. */
  readonly lost: (loss: Loss) => string;
}

export interface LossTexts {
  /** The heading of a row: Lose zone a. */
  /** If several losses of `among` would have this name, it also says which one this is. */
  readonly lossName: (loss: Loss, fault?: Fault, among?: readonly Loss[]) => string;
  /** What happens then. It holds for every case of the loss. */
  readonly result: (audit: Audit, result: LossResult) => string;
  /** The rule that decides the first case. */
  readonly reason: (audit: Audit, loss: Loss) => string;
  /** What an operator has to do then. */
  readonly remedy: (audit: Audit, result: LossResult) => string;
  readonly restartName: (result: Pick<RestartResult, 'failoverFirst'>) => string;
  readonly restartResult: (result: RestartResult) => string;
  /** Whose rules, how many runs, and the load that lost writes depend on. */
  readonly basis: (model: Model, result: LossResult | RestartResult) => string;
  /** Real servers under load need a second election more often. */
  readonly splitVotes: string;
  /** Severity without colour. */
  readonly endings: Readonly<Record<End, string>>;
}

export interface AssumptionTexts {
  /** What is assumed, as a sentence with the value. */
  readonly assumption: (assumption: Assumption) => string;
  /** One line for each kind of fact. */
  readonly ignored: (facts: readonly IgnoredFact[]) => readonly string[];
  readonly noModel: (refusal: NoModel) => string;
}

/** The processes that are dead now, and without which this loss would end otherwise. */
export function deadInLoss({ layout }: Audit, { ruling }: Loss): readonly string[] {
  if (ruling.rule === 'served' || ruling.rule === 'unowned') return [];
  return layout.dead
    .filter((name) => !layout.abstaining.includes(name))
    .filter((name) =>
      ruling.rule === 'noMajority'
        ? layout.voters.has(name) || layout.serving.has(name)
        : ruling.masters.includes(layout.masterOf.get(name) ?? name),
    );
}

/** How many pairs stop it, if this loss is one of them and nothing smaller does. Else 0. */
export const fatalPairs = ({ verdict, losses }: Audit, loss: Loss): number =>
  loss.of === 'pair' && verdict.type === 'fatal' && verdict.loss.of === 'pair'
    ? countPairs(losses.filter((other) => losesData(other) === losesData(loss)))
    : 0;

/** The pairs that lose the data if this one stops the service, and the other way round. */
export const otherPairs = ({ losses }: Audit, loss: Loss): number =>
  countPairs(losses.filter((other) => losesData(other) !== losesData(loss)));

/** An empty replica takes over, so the service goes on. */
export const losesData = ({ ruling }: Loss): boolean => ruling.rule === 'emptyHeir';

const countPairs = (losses: readonly Loss[]): number =>
  losses.reduce((sum, { of, cases }) => sum + (of === 'pair' ? cases.length : 0), 0);

/** Slots seem to have no owner, and to assign them could take them from one that is only away. */
export const isOwnerAway = ({ model, now }: Audit): boolean =>
  now.rule === 'unowned' &&
  (mayHaveOwners(model) ||
    model.config.servers.some(({ name, master }) => master === null && model.dead.includes(name)));

/** The verdict names trouble that the model does not have, so the losses are those of a repaired deployment. */
export const lossesOmitVerdict = ({ verdict, losses }: Audit): boolean =>
  losses.length > 0 && ('symptom' in verdict || verdict.type === 'twoMasters');

/** Names that are ports or ends of addresses do not read as names. */
export const areNumbers = (names: readonly string[]): boolean => names.every((name) => /^[\d-]+$/.test(name));

/** That it is down now is no guess if CLUSTER INFO says so, too. Nor is a last copy, which the servers' own INFO shows. */
export const restsOnGuess = ({ deciding, model, now }: Audit): boolean =>
  !lastCopyIn(model.topology) &&
  deciding.some(({ isGuess }) => isGuess) &&
  !(stops(now) && model.topology.clusterState === 'fail');

/** The servers about which something is assumed: what the text shows is no assumption, unless a person has answered. */
export const openNamesOf = ({ names, shown = [], isAnswered }: Assumption): readonly string[] =>
  isAnswered ? names : names.filter((name) => !shown.includes(name));

/** INFO shows that min-replicas-to-write is set, and not to what. With a replica missing, a higher value would refuse writes now. */
export const mayRefuseNow = ({ deciding, now, layout }: Audit): boolean =>
  !stops(now) &&
  layout.dead.length + layout.unsynced.length > 0 &&
  deciding.some(({ key, value }) => key === 'min-replicas-to-write' && value === '1');

/** A loss of data takes the headline from “survives”. Other verdicts keep theirs, and the line goes on with it. */
export function withDataLoss(
  { title, line }: VerdictSentences,
  { type }: Verdict,
  loss: VerdictSentences | false,
): VerdictSentences {
  if (!loss) return { title, line };
  if (type === 'survives') return { title: loss.title, line: `${loss.line} ${title}.` };
  return { title, line: `${line} ${loss.title}. ${loss.line}` };
}

/** µs as seconds: tenths below ten, and never 0 for a time that is not. */
export function roundedSeconds(us: number): string {
  const value = us / 1_000_000;
  if (value > 0 && value < 0.1) return String(Number(value.toPrecision(1)));
  return String(value < 10 ? Math.round(value * 10) / 10 : Math.round(value));
}

/** The names of each kind of fact, in the order in which the kinds first appear. */
export function byKind(facts: readonly IgnoredFact[]): readonly (readonly [IgnoredFact['what'], string[]])[] {
  const kinds = [...new Set(facts.map(({ what }) => what))];
  return kinds.map((kind) => [
    kind,
    [...new Set(facts.filter(({ what }) => what === kind).map(({ name }) => name))],
  ]);
}

/** The losses that have the name of this one, itself too. */
export const namesakesOf = (
  loss: Loss,
  among: readonly Loss[],
  nameOf: (loss: Loss) => string,
): readonly Loss[] => among.filter((other) => other.of === loss.of && nameOf(other) === nameOf(loss));

/** Whether it is one process with the name of a host that has a row of its own. */
export const isNamedLikeHost = ({ of, cases }: Loss, among: readonly Loss[]): boolean =>
  (of === 'master' || of === 'replica') &&
  cases.length <= 2 &&
  among.some(
    (other) =>
      other.of === 'host' && other.cases.some(({ domain }) => cases.some(({ names }) => names[0] === domain)),
  );

/** Whether what runs on its hosts tells it from its namesakes. */
export const differsByRoles = ({ of, roles }: Loss, namesakes: readonly Loss[]): boolean =>
  of === 'host' && namesakes.filter((other) => other.roles.join() === roles.join()).length === 1;

/** The master that was judged, if the sentinels watch others, too. */
export const judgedAmong = ({
  watched,
  ignored,
}: Topology): { readonly name: string; readonly others: readonly string[] } | null => {
  const others = ignored.filter(({ what }) => what === 'master').map(({ name }) => name);
  return watched && others.length > 0 ? { name: watched.name, others } : null;
};

/** Addresses in an INFO or ROLE that the cluster does not list. They may be of another deployment. */
export const strangersIn = ({ deployment, ignored }: Topology): readonly string[] =>
  deployment === 'cluster'
    ? ignored.flatMap(({ what, name }) => (what === 'server' && !name.startsWith(':') ? name : []))
    : [];

/** Replicas that have never synced, and that the usual advice for this ruling could promote. */
export const emptyHeirs = ({ layout }: Audit, ruling: Audit['now']): readonly string[] =>
  ruling.rule === 'noMajority' || ruling.rule === 'noAddress' || ruling.rule === 'overdue'
    ? layout.mayBeEmpty.filter((name) => ruling.masters.includes(layout.masterOf.get(name) ?? ''))
    : [];

/** Those of the masters whose id is gone and that have no running replica: who may have their keys. Null if there are none. */
export function heirless({ model, layout }: Audit, masters: readonly string[]) {
  const replicasOf = (master: string) => (layout.replicas.get(master) ?? []).map(({ name }) => name);
  const lost = masters.filter(
    (master) =>
      isIdGone(model, layout, master) && replicasOf(master).every((name) => layout.dead.includes(name)),
  );
  const holders = lost.flatMap((master) => keyHoldersOf(model.topology, master).map(({ name }) => name));
  return lost.length > 0 ? { holders, down: lost.flatMap(replicasOf) } : null;
}

/** The running servers that may have the only copy of some keys, in a state for which the rules know no safe command. */
export function beyondRules({ model, layout, now }: Audit): readonly string[] {
  if (now.rule === 'unowned') return strandedIn(model);
  return now.rule === 'noAddress'
    ? now.masters.flatMap((master) => unelectableOf(model, layout, master))
    : [];
}

/** The sentinels that flag the running master as down, if the texts tell which. */
export const missingMaster = ({ model }: Audit): readonly string[] =>
  model.topology.sentinels.flatMap(({ missesMaster, ip, port }, index) =>
    missesMaster ? `${sentinelName(index)} (${ip}:${port})` : [],
  );

/** The real target of a move, where the ruling has a stand-in for it. `name` is null if no text lists that node. */
export function lostTarget({ model }: Audit, { slot, masters, other }: Audit['now'] & { rule: 'openSlot' }) {
  const { servers } = model.topology;
  const targets = servers.flatMap(({ migrating }) => migrating.filter((open) => open.slot === slot));
  if (targets.length === 0 || targets.some((open) => [other, ...masters].includes(open.other))) return null;
  return { name: servers.find(({ name }) => targets.some((open) => open.other === name))?.name ?? null };
}

/** A shard that is lost whole, if starting its master is part of the advice: the one with the most at stake. */
export function deadShard({ layout }: Audit, ruling: Audit['now'], names: readonly string[] = []) {
  const all = recoveryShare(ruling) === 'whole' ? replicaFilesOf(layout, names) : [];
  return all.find(({ areBetter }) => areBetter) ?? all[0];
}

/** Whether the order of promotion and start is the whole advice for a ruling, a part of it, or beside the point. */
export function recoveryShare({ rule }: Audit['now']): 'whole' | 'part' | 'none' {
  if (rule === 'open' || rule === 'noMajority' || rule === 'noReplica' || rule === 'overdue') return 'whole';
  return rule === 'minReplicas' || rule === 'openSlot' || rule === 'unowned' ? 'part' : 'none';
}

/** The advice starts servers that become replicas, and they may be older than their master. Without a failover, it says so by itself. */
export const mayStartOlder = ({ model }: Audit, { rule }: Audit['now']): boolean =>
  model.config.deployment !== 'replication' &&
  ['served', 'open', 'noMajority', 'noReplica', 'minReplicas', 'overdue'].includes(rule) &&
  (isMixed(model) || (model.stopped.length > 0 && rule !== 'served'));
