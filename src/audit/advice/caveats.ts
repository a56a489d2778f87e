// What a verdict must mention besides its ruling: dead servers, other pairs, guesses, and what the texts leave out.
import { stops } from '../verdict';
import { sentinelName } from '../verdict/members';
import { lastCopyIn } from '../verdict/symptoms';
import type { Assumption, Audit, AuditVerdict, Loss, Ruling } from '../verdict';
import type { Names, Topology } from '../read';

/** The processes that are dead now, and without which this loss would end otherwise. */
export function deadInLoss({ layout }: Audit, { ruling }: Loss): Names {
  if (ruling.rule === 'served' || ruling.rule === 'unowned') return [];
  return layout.dead
    .filter((name) => !layout.abstaining.includes(name))
    .filter((name) =>
      ruling.rule === 'noMajority'
        ? layout.voters.has(name) || layout.serving.has(name)
        : ruling.masters.includes(layout.masterOf.get(name) ?? name),
    );
}

/** How many pairs stop the deployment, if this loss is one of them and nothing smaller does. Else 0. */
export const fatalPairs = ({ verdict, losses }: Audit, loss: Loss): number =>
  loss.of === 'pair' && verdict.type === 'fatal' && verdict.loss.of === 'pair'
    ? countPairs(losses.filter((other) => promotesEmpty(other) === promotesEmpty(loss)))
    : 0;

/** The pairs that lose the data if this one stops the service, and the other way round. */
export const otherPairs = ({ losses }: Audit, loss: Loss): number =>
  countPairs(losses.filter((other) => promotesEmpty(other) !== promotesEmpty(loss)));

/** An empty replica takes over, so the service goes on. */
export const promotesEmpty = ({ ruling }: Loss): boolean => ruling.rule === 'emptyHeir';

/** The text shows no data on one of the replicas that would be promoted. */
export const mayLoseAll = ({ layout }: Audit, ruling: Ruling): boolean =>
  ruling.rule !== 'emptyHeir' ||
  ruling.heirs.some((name) => layout.mayBeEmpty.includes(name) || layout.emptyReplicas.includes(name));

/** The replicas that the text shows out of sync. They come before a verdict about what might fail. */
export const unsyncedBefore = ({ model }: Audit, { type }: AuditVerdict): Names =>
  type === 'fatal' || type === 'survives'
    ? model.topology.servers.flatMap(({ name, link }) =>
        link === 'down' && model.unsynced.includes(name) ? name : [],
      )
    : [];

/** The sentinels that run and do not vote, by the reason that the verdict gives. */
export function abstainersOf({ model }: Audit): Readonly<Record<'sharedId' | 'unreached' | 'other', Names>> {
  const whyOf = (name: string) => model.topology.sentinels.find((_, i) => sentinelName(i) === name)?.abstains;
  const those = (why: string): Names => model.abstaining.filter((name) => whyOf(name) === why);
  const sharedId = those('sharedId');
  const unreached = those('unreached');
  const other = model.abstaining.filter((name) => !sharedId.includes(name) && !unreached.includes(name));
  return { sharedId, unreached, other };
}

const countPairs = (losses: readonly Loss[]): number =>
  losses.reduce((sum, { of, cases }) => sum + (of === 'pair' ? cases.length : 0), 0);

/** The verdict names trouble that the model does not have, so the losses are those of a repaired deployment. */
export const lossesOmitVerdict = ({ verdict, losses }: Audit): boolean =>
  losses.length > 0 && ('symptom' in verdict || verdict.type === 'twoMasters');

/** That the deployment is down now is no guess if CLUSTER INFO says so, too. Nor is a last copy, which the servers' own INFO shows. */
export const restsOnGuess = ({ deciding, model, now }: Audit): boolean =>
  !lastCopyIn(model.topology) &&
  deciding.some(({ isGuess }) => isGuess) &&
  !(stops(now) && model.topology.clusterState === 'fail');

/** The servers about which something is assumed: what the text shows is no assumption, unless a person has answered. */
export const openNamesOf = ({ names, shown = [], isAnswered }: Assumption): Names =>
  isAnswered ? names : names.filter((name) => !shown.includes(name));

/** INFO shows that min-replicas-to-write is set, and not to what. With a replica missing, a higher value would refuse writes now. */
export const mayRefuseNow = ({ deciding, now, layout }: Audit): boolean =>
  !stops(now) &&
  layout.dead.length + layout.unsynced.length > 0 &&
  deciding.some(({ key, value }) => key === 'min-replicas-to-write' && value === '1');

/** The master that was judged, if the sentinels watch others, too. */
export const judgedAmong = ({
  watched,
  ignored,
}: Topology): { readonly name: string; readonly others: Names } | null => {
  const others = ignored.filter(({ what }) => what === 'master').map(({ name }) => name);
  return watched && others.length > 0 ? { name: watched.name, others } : null;
};

/** Addresses in an INFO or ROLE that the cluster does not list. They may be of another deployment. */
export const strangersIn = ({ deployment, ignored }: Topology): Names =>
  deployment === 'cluster'
    ? ignored.flatMap(({ what, name }) => (what === 'server' && !name.startsWith(':') ? name : []))
    : [];

/** The sentinels that flag the running master as down, if the texts tell which. */
export const missingMaster = ({ model }: Audit): Names =>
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
