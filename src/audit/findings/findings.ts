// Lists what is wrong with a deployment, the most severe first, with the commands that fix it. It runs all
// finding rules, and then passes that defer, merge and sort the results.
// Source: Redis 7.0.15, cited rule by rule in the other files here.
// Boundary: reads a model, as the verdict does. audit/advice chooses the advice.
import { cliOf, stepWithCli, usualCli } from '../verdict/cli';
import { isMixed } from '../verdict/copying';
import { addressOf, sentinelAddress } from '../verdict/members';
import type { Model } from '../verdict/model';
import { failoverUnderWay, lastCopyIn, promotionIn } from '../verdict/symptoms';
import { sentinelsToldIn } from '../verdict/versions';
import type { Finding, FindingType, Severity } from './types';
import { cannotCopy } from './copies';
import { afterEmptySuccessor, emptySuccessors } from './emptySuccessor';
import { besideLastCopy } from './lastCopy';
import { lostAddresses } from './lostAddresses';
import * as masters from './masters';
import { besideMigrations, slotMigrations } from './migrations';
import { openSlots } from './moves';
import { cutOff } from './partition';
import * as placement from './placement';
import { withPromotionChecked } from './promotion';
import * as replicas from './replicas';
import { ruleFactsOf } from './rules';
import type { RuleFacts, Rule } from './rules';
import * as sentinels from './sentinels';
import * as servers from './servers';
import * as settings from './settings';
import * as slots from './slots';
import type { ManagedService } from '../read/topology';

export type * from './types';

/** All finding rules, in the order in which findings of one severity are listed. */
const rules: readonly Rule[] = [
  emptySuccessors,
  replicas.emptyReplicas,
  masters.failedMasters,
  lostAddresses,
  slots.unownedSlots,
  slots.twoOwners,
  masters.twoMasters,
  masters.masterDown,
  sentinels.unreached,
  masters.symptom,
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
  sentinels.onCluster,
  sentinels.noSentinels,
  sentinels.abstaining,
  sentinels.differing,
  sentinels.quorum,
  sentinels.howMany,
  sentinels.sentinelDown,
  placement.sentinelsTogether,
  placement.samePlace,
  placement.majority,
  placement.replicasTogether,
  settings.noPersistence,
  settings.nodeTimeout,
  sentinels.downAfter,
  settings.validityFactor,
  servers.podsDown,
  servers.suspected,
  servers.replicasDown,
  servers.emptyMasters,
  servers.leftovers,
  servers.handshakes,
  settings.fullCoverage,
  settings.readsWhenDown,
  settings.eviction,
];

type Pass = (found: readonly Finding[], facts: RuleFacts) => readonly Finding[];

/** The passes for a self-hosted deployment, in the order in which they run. */
const ownPasses: readonly Pass[] = [
  afterEmptySuccessor,
  // This must precede `afterRepair`, which would defer the findings about a migration's target that this pass
  // drops.
  besideMigrations,
  afterRepair,
  explainedOnce,
  // This must follow the passes that remove commands, so that it moves only those that are left.
  loneNodesOnce,
];

const passesFor = ({ topology: { managed } }: Model): readonly Pass[] => [
  // This is first, because it reads the commands as the rules gave them.
  (found, facts) => found.map((one) => withPromotionChecked(one, facts)),
  ...(managed ? [(found: readonly Finding[]) => ofProvider(found, managed)] : ownPasses),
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
  if (failoverUnderWay(model.topology) ?? promotionIn(model.topology)) return masters.symptom(facts);
  // If the sentinels watch a replica, the replicas of the real master would seem to be missing.
  const isMisled = model.refusing.some(({ cause }) => cause === 'watchedReplica');
  // While nodes cannot reach each other, their flags do not show who is dead, and a takeover would do harm.
  const fitting = facts.now.rule === 'cutOff' ? [cutOff, servers.podsDown] : rules;
  const found = fitting.flatMap((rule) => (isMisled && rule === replicas.noReplica ? [] : rule(facts)));
  return passesFor(model).reduce<readonly Finding[]>((all, pass) => pass(all, facts), found);
}

function lastCopyFirst(found: readonly Finding[], facts: RuleFacts): readonly Finding[] {
  const lastCopy = lastCopyIn(facts.model.topology);
  return lastCopy
    ? [...masters.symptom(facts).slice(0, 1), ...besideLastCopy(found, lastCopy, facts)]
    : found;
}

function withVersionsAndAddresses(found: readonly Finding[], facts: RuleFacts): readonly Finding[] {
  const { model } = facts;
  const cli = cliOf(model);
  const differ = isMixed(model);
  const sentinelsTold = sentinelsToldIn(model.topology);
  return found.map((one) => ({
    ...one,
    ...(differ && isAttaching(one) && { isMixed: true as const }),
    ...(one.type === 'masterDown' && sentinelsTold !== 'none' && { sentinelsTold }),
    ...(cli !== usualCli && { cli }),
    commands: one.commands.map((step) => ({ ...stepWithCli(step, cli), ...addressFor(facts, step.on) })),
  }));
}

const attaching: ReadonlySet<FindingType> = new Set<FindingType>([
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
    (attaching.has(one.type) ||
      (one.type === 'emptyMaster' && one.runs) ||
      ('symptom' in one && one.symptom.kind === 'loneNode')));

function addressFor({ model, reported }: RuleFacts, name: string | null): { readonly address?: string } {
  const server = reported.get(name ?? '');
  if (!server) return sentinelAddress(model.topology, name);
  const ip = server.ip || server.hostname;
  const address = ip && server.port !== 0 && addressOf({ ip, port: server.port });
  return address && address !== name ? { address } : {};
}

/**
 * The types of finding that are deferred during an outage. Their remedies could remove a server or a setting
 * that the repair needs, or add load. The repair also changes the state that they are based on.
 */
const deferred: ReadonlySet<FindingType> = new Set<FindingType>([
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
const waits = (one: Finding): boolean =>
  deferred.has(one.type) || (one.type === 'cannotCopy' && one.why === 'version');

/** Defers the findings whose remedy must wait, if any finding reports an outage. */
function afterRepair(found: readonly Finding[]): readonly Finding[] {
  if (found.every(({ severity }) => severity !== 'down')) return found;
  // Starting a dead master without slots may be the repair, so drop its finding instead of deferring it.
  return found
    .filter((one) => one.type !== 'emptyMaster' || one.runs)
    .map((one) => (one.severity !== 'down' && waits(one) ? { ...one, commands: [], isDeferred: true } : one));
}

/**
 * Marks all but the first finding that needs a takeover as already explained. All lost masters share one
 * recovery, so its reason is given once.
 */
function explainedOnce(found: readonly Finding[]): readonly Finding[] {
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
function loneNodesOnce(found: readonly Finding[]): readonly Finding[] {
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
const anywhere: ReadonlySet<FindingType> = new Set<FindingType>([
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
const ofProvider = (found: readonly Finding[], provider: ManagedService): readonly Finding[] => [
  { type: 'managed', severity: 'hint', service: provider, commands: [] },
  ...found
    .filter(({ type, severity }) => severity === 'down' || anywhere.has(type))
    .map((finding) => (finding.type === 'eviction' ? finding : { ...finding, commands: [], provider })),
];
