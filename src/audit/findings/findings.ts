// Lists what is wrong with a deployment, the most severe first, with the commands that fix it. It runs all
// finding rules, and then passes that defer, merge and sort the results.
// Source: Redis 7.0.15, cited rule by rule in the other files here.
// Boundary: reads a model, as the verdict does. audit/advice chooses the advice.
import { cliOf, stepWithCli, defaultCli } from '../verdict/cli.ts';
import { hasMixedVersions } from '../verdict/syncObstacles.ts';
import { addressFor } from '../verdict/members.ts';
import type { Model } from '../verdict/model.ts';
import { failoverInProgressSymptom, lastCopySymptom, manualPromotionSymptom } from '../verdict/symptoms.ts';
import { knownSentinelVersionsIn } from '../verdict/versions.ts';
import type { Finding, FindingType, Severity } from './types.ts';
import { cannotCopy } from './syncObstacles.ts';
import { deferForEmptySuccessor, emptySuccessors } from './emptySuccessor.ts';
import { protectLastCopy } from './lastCopy.ts';
import { lostAddresses } from './lostAddresses.ts';
import * as masters from './masters.ts';
import { deferDuringMigration, slotMigrations } from './migrations.ts';
import { openSlots } from './openSlots.ts';
import { cutOff } from './partition.ts';
import * as placement from './placement.ts';
import { withPromotionChecked } from './promotion.ts';
import * as replicas from './replicas.ts';
import { ruleFactsOf } from './ruleFacts.ts';
import type { RuleFacts, FindingRule } from './ruleFacts.ts';
import * as sentinels from './sentinels.ts';
import * as servers from './servers.ts';
import * as settings from './settings.ts';
import * as slots from './slots.ts';
import type { ManagedService } from '../read/topology.ts';

export type * from './types.ts';

/** All finding rules, in the order in which findings of one severity are listed. */
const rules: readonly FindingRule[] = [
  emptySuccessors,
  replicas.emptyReplicas,
  masters.failedMasters,
  lostAddresses,
  slots.unownedSlots,
  slots.twoOwners,
  masters.twoMasters,
  masters.masterDown,
  sentinels.masterUnreached,
  masters.symptomFindings,
  masters.refusesWrites,
  masters.outOfMemory,
  replicas.fewerThanMinReplicas,
  replicas.unsynced,
  replicas.noSpareReplica,
  masters.fewMasters,
  replicas.noReplica,
  replicas.noFailover,
  cannotCopy,
  replicas.unfitReplicas,
  openSlots,
  slotMigrations,
  sentinels.sentinelsOnCluster,
  sentinels.noSentinels,
  sentinels.abstainingSentinels,
  sentinels.sentinelsDiffer,
  sentinels.quorumTooHigh,
  sentinels.sentinelCount,
  sentinels.sentinelDown,
  placement.sentinelsTogether,
  placement.samePlace,
  placement.majorityInOnePlace,
  placement.replicasTogether,
  settings.noPersistence,
  settings.nodeTimeout,
  sentinels.downAfterTooShort,
  settings.validityFactor,
  servers.podsDown,
  servers.suspectedServers,
  servers.replicasDown,
  servers.emptyMasters,
  servers.leftoverIds,
  servers.handshakes,
  settings.fullCoverage,
  settings.readsWhenDown,
  settings.eviction,
];

type Pass = (found: readonly Finding[], facts: RuleFacts) => readonly Finding[];

/** The passes for a self-hosted deployment, in the order in which they run. */
const selfHostedPasses: readonly Pass[] = [
  deferForEmptySuccessor,
  // This must precede `deferDuringOutage`, which would defer the findings about a migration's target that this pass
  // drops.
  deferDuringMigration,
  deferDuringOutage,
  explainTakeoverOnce,
  // This must follow the passes that remove commands, so that it moves only those that are left.
  mergeLoneNodeFindings,
];

const passesFor = ({ topology: { managed } }: Model): readonly Pass[] => [
  // This is first, because it reads the commands as the rules gave them.
  (found, facts) => found.map((one) => withPromotionChecked(one, facts)),
  ...(managed ? [(found: readonly Finding[]) => forManagedService(found, managed)] : selfHostedPasses),
  // This follows the others, because no remedy may destroy the last copy, whichever pass chose it.
  lastCopyFirst,
  (found) => severities.flatMap((severity) => found.filter((one) => one.severity === severity)),
  // This is last, because it depends on which commands are left.
  withVersionsAndAddresses,
];

const severities: readonly Severity[] = ['down', 'risk', 'hint'];

/** Returns everything that is wrong with a deployment, the most severe first. */
export function findingsOf(model: Model): readonly Finding[] {
  const facts = ruleFactsOf(model);
  // Report only the symptom: a failover, or a restart of the old master or of a sentinel, could demote the
  // working master.
  if (failoverInProgressSymptom(model.topology) ?? manualPromotionSymptom(model.topology))
    return masters.symptomFindings(facts);
  // If the sentinels watch a replica, the replicas of the real master would seem to be missing.
  const isMisled = model.refusing.some(({ cause }) => cause === 'watchedReplica');
  // While nodes cannot reach each other, their flags do not show who is dead, and a takeover would do harm.
  const fitting = facts.now.rule === 'cutOff' ? [cutOff, servers.podsDown] : rules;
  const found = fitting.flatMap((rule) => (isMisled && rule === replicas.noReplica ? [] : rule(facts)));
  return passesFor(model).reduce<readonly Finding[]>((all, pass) => pass(all, facts), found);
}

function lastCopyFirst(found: readonly Finding[], facts: RuleFacts): readonly Finding[] {
  const lastCopy = lastCopySymptom(facts.model.topology);
  return lastCopy
    ? [...masters.symptomFindings(facts).slice(0, 1), ...protectLastCopy(found, lastCopy, facts)]
    : found;
}

function withVersionsAndAddresses(found: readonly Finding[], facts: RuleFacts): readonly Finding[] {
  const { model } = facts;
  const cli = cliOf(model);
  const differ = hasMixedVersions(model);
  const sentinelsTold = knownSentinelVersionsIn(model.topology);
  return found.map((one) => ({
    ...one,
    ...(differ && isAttaching(one) && { isMixed: true as const }),
    ...(one.type === 'masterDown' && sentinelsTold !== 'none' && { sentinelsTold }),
    ...(cli !== defaultCli && { cli }),
    commands: one.commands.map((step) => ({
      ...stepWithCli(step, cli),
      ...addressFor(model.topology, step.on),
    })),
  }));
}

const attachingTypes: ReadonlySet<FindingType> = new Set<FindingType>([
  'twoMasters',
  'fewMasters',
  'noReplica',
  'unfitReplica',
  'sameHost',
  'sameZone',
  'hostMajority',
  'zoneMajority',
  'replicasTogether',
]);

/**
 * Whether a finding's remedy leaves it to the user to add or attach a server, or to move slots. The rules
 * check versions only for the commands that they give.
 */
const isAttaching = (one: Finding): boolean =>
  one.type === 'fewerThanMinReplicas' ||
  one.type === 'noSpareReplica' ||
  (one.commands.length === 0 &&
    (attachingTypes.has(one.type) ||
      (one.type === 'emptyMaster' && one.runs) ||
      ('symptom' in one && one.symptom.kind === 'loneNode')));

/**
 * The types of finding that are deferred during an outage. Their remedies could remove a server or a setting
 * that the repair needs, or add load. The repair also changes the state that they are based on.
 */
const deferredTypes: ReadonlySet<FindingType> = new Set<FindingType>([
  'leftover',
  'oldId',
  'emptyMaster',
  'unfitReplica',
  'fewMasters',
  'evenSentinels',
  'openSlots',
  'slotMigration',
  'noPersistence',
  'nodeTimeout',
  'downAfter',
  'validityFactor',
  'readsWhenDown',
]);

/**
 * Whether a finding's remedy must wait until an outage is repaired. That includes an upgrade, since it
 * restarts a server that may have a vote or the best copy.
 */
const waitsForRepair = (one: Finding): boolean =>
  deferredTypes.has(one.type) || (one.type === 'cannotCopy' && one.why === 'version');

/** Defers the findings whose remedy must wait, if any finding reports an outage. */
function deferDuringOutage(found: readonly Finding[]): readonly Finding[] {
  if (found.every(({ severity }) => severity !== 'down')) return found;
  // Starting a dead master without slots may be the repair, so drop its finding instead of deferring it.
  return found
    .filter((one) => one.type !== 'emptyMaster' || one.runs)
    .map((one) =>
      one.severity !== 'down' && waitsForRepair(one) ? { ...one, commands: [], isDeferred: true } : one,
    );
}

/**
 * Marks all but the first finding that needs a takeover as already explained. All lost masters share one
 * recovery, so its reason is given once.
 */
function explainTakeoverOnce(found: readonly Finding[]): readonly Finding[] {
  const needsTakeover = (one: Finding): one is Finding<'failedMaster'> =>
    one.type === 'failedMaster' && one.why === 'noMajority' && !one.mayBeEmpty;
  const first = found.find(needsTakeover);
  return found.map((one) =>
    needsTakeover(one) && one !== first && one.recovery && first?.recovery
      ? { ...one, recovery: { ...one.recovery, isExplained: true } }
      : one,
  );
}

/**
 * Merges the two findings about a node that has not joined the cluster. The one that the verdict names gets
 * the commands that join it.
 */
function mergeLoneNodeFindings(found: readonly Finding[]): readonly Finding[] {
  const lone = found.find((one) => one.type === 'unexplained' && one.symptom.kind === 'loneNode');
  const name = lone?.type === 'unexplained' && lone.symptom.name;
  const hint = found.find((one) => one.type === 'emptyMaster' && one.master === name);
  if (!hint) return found;
  return found.flatMap((one) =>
    one === hint
      ? []
      : one === lone
        ? {
            ...one,
            commands: hint.commands,
            ...(hint.awaitsUpgrade && { awaitsUpgrade: hint.awaitsUpgrade }),
          }
        : one,
  );
}

/**
 * The types of finding that also apply to a managed service. Votes, timeouts, hosts and node ids are the
 * provider's responsibility.
 */
const managedServiceTypes: ReadonlySet<FindingType> = new Set<FindingType>([
  'noReplica',
  'sameZone',
  'noSpareReplica',
  'replicasTogether',
  'outOfMemory',
  'refusesWrites',
  'unexplained',
  'unsynced',
  'emptyReplica',
  'replicaDown',
  'fullCoverage',
  'readsWhenDown',
  'eviction',
]);

/**
 * Returns the findings for a managed service: those that apply there, without commands. A provider refuses
 * CONFIG SET and the commands that change a cluster.
 */
const forManagedService = (found: readonly Finding[], provider: ManagedService): readonly Finding[] => [
  { type: 'managed', severity: 'hint', service: provider, commands: [] },
  ...found
    .filter(({ type, severity }) => severity === 'down' || managedServiceTypes.has(type))
    .map((finding) => (finding.type === 'eviction' ? finding : { ...finding, commands: [], provider })),
];
