// Decides how symptoms affect the verdict. A symptom is a sign of trouble that the model does not explain.
// Depending on its kind, it becomes the verdict or makes the verdict a guess.
// Boundary: audit/read finds the symptoms.
import { countSlots } from '../../runs/slotRanges.ts';
import type { Symptom, Topology } from '../read/index.ts';
import { commandStep } from './assumptions.ts';
import type { AssumptionCollector } from './assumptions.ts';

/**
 * How a kind of symptom affects the verdict.
 * `down`: a server reports that it does not serve.
 * `doubt`: something is wrong, but maybe not with these keys.
 * `gap`: some output is missing.
 * `assumed`: it may do harm, and is assumed not to.
 * `remark`: it changes no verdict.
 */
type SymptomEffect = 'down' | 'doubt' | 'gap' | 'assumed' | 'remark';

const symptomEffects: Readonly<Record<Symptom['kind'], SymptomEffect>> = {
  clusterDown: 'down',
  slotsFailing: 'down',
  writeRefused: 'down',
  promoted: 'down',
  lastCopy: 'down',
  failoverInProgress: 'down',
  staleImport: 'down',
  likelyStaleImport: 'down',
  staleView: 'down',
  strandedKeys: 'down',
  forgottenMaster: 'down',
  unlistedMaster: 'doubt',
  unheardSource: 'doubt',
  disagreement: 'doubt',
  error: 'doubt',
  noQuorum: 'doubt',
  noGoodReplica: 'doubt',
  loopback: 'doubt',
  log: 'doubt',
  unplacedInfo: 'doubt',
  noConnection: 'doubt',
  clientCutOff: 'doubt',
  suspicion: 'doubt',
  pod: 'doubt',
  container: 'doubt',
  fullMemory: 'doubt',
  otherMaster: 'doubt',
  sameMaster: 'doubt',
  loneSentinels: 'doubt',
  sharedId: 'doubt',
  noStart: 'doubt',
  loneNode: 'doubt',
  noEndpoint: 'down',
  blockedCommand: 'doubt',
  badSetting: 'doubt',
  riskySetting: 'assumed',
  blockedFix: 'remark',
  loadingReplica: 'remark',
  count: 'gap',
  sameReplica: 'gap',
  missingMaster: 'gap',
  missingSelf: 'gap',
  untitledInfo: 'gap',
};

export const findSymptom = ({ symptoms }: Topology, weight: SymptomEffect): Symptom | undefined =>
  symptoms.find(({ kind }) => symptomEffects[kind] === weight);

/**
 * Returns the symptom, if any, that the sentinels' master is dead and another server has become a master
 * without them.
 */
export const manualPromotionSymptom = ({ symptoms }: Pick<Topology, 'symptoms'>): Symptom | undefined =>
  symptoms.find(({ kind }) => kind === 'promoted');

/**
 * Returns the symptom, if any, that the sentinels are replacing the master. Any command could then undo their
 * work.
 */
export const failoverInProgressSymptom = ({ symptoms }: Pick<Topology, 'symptoms'>): Symptom | undefined =>
  symptoms.find(({ kind }) => kind === 'failoverInProgress');

/**
 * Returns the symptom, if any, that a master has lost its data, and the replicas that still have it would
 * delete it when they reconnect.
 */
export const lastCopySymptom = ({ symptoms }: Pick<Topology, 'symptoms'>): Symptom | undefined =>
  symptoms.find(({ kind }) => kind === 'lastCopy');

/**
 * Returns how many sentinels can vote according to a NOQUORUM reply, or null without one. That is fewer than
 * a failover needs.
 */
export function usableSentinels({ symptoms }: Topology): number | null {
  const symptom = symptoms.find(({ kind }) => kind === 'noQuorum');
  return symptom ? Number(/\d+/.exec(symptom.sign)?.[0] ?? 1) : null;
}

export const hasNoGoodReplica = ({ symptoms, deployment }: Topology): boolean =>
  deployment === 'sentinel' && symptoms.some(({ kind }) => kind === 'noGoodReplica');

/** Returns the `sign` of each symptom of one kind, joined with commas. */
export const signsOf = ({ symptoms }: Topology, wanted: Symptom['kind']): string =>
  symptoms.flatMap(({ kind, sign }) => (kind === wanted ? sign : [])).join(', ');

export function assumeHarmless(topology: Topology, gaps: AssumptionCollector): void {
  const value = signsOf(topology, 'riskySetting');
  if (value !== '') gaps.assume({ key: 'harmless', value });
}

/**
 * Records the guess that the pasted output is complete, if lines seem missing or damaged. Such a line may be
 * a whole server. The value says what shows the gap.
 */
export function assumeComplete(topology: Topology, gaps: AssumptionCollector): void {
  const gap = findSymptom(topology, 'gap');
  const isDamaged = topology.unread.some(({ why }) => !['unknown', 'twice', 'log', 'error'].includes(why));
  if (!gap && !isDamaged) {
    if (mayBeTruncated(topology))
      gaps.assume({ key: 'complete', value: 'unowned', isGuess: true, ask: commandStep('CLUSTER INFO') });
    return;
  }
  const ask =
    topology.deployment === 'cluster' && gap?.kind !== 'untitledInfo' ? commandStep('CLUSTER NODES') : null;
  gaps.assume({ key: 'complete', value: gap?.kind ?? 'damaged', isGuess: true, ask });
}

/**
 * Whether the last lines of a node list may not have been copied: about a master's worth of slots has no
 * owner, and no other output confirms that.
 */
function mayBeTruncated({ servers, read, clusterState }: Topology): boolean {
  const isList = read.includes('CLUSTER NODES') || read.includes('CLUSTER SHARDS');
  if (!isList || clusterState === 'fail' || read.includes('cluster check')) return false;
  const counts = servers.map(({ slots }) => countSlots(slots)).filter((count) => count > 0);
  const unowned = 16_384 - counts.reduce((sum, count) => sum + count, 0);
  return unowned >= Math.min(...counts) / 2;
}

/**
 * Returns a replica whose master's line is missing from the output, if that leaves slots uncovered. They
 * would wrongly seem to have no owner.
 */
export function replicaWithMissingMaster({ symptoms, servers }: Topology): string | undefined {
  const ranges = servers.flatMap(({ slots }) => slots);
  const isCovered = countSlots(ranges) >= 16_384;
  return isCovered ? undefined : symptoms.find(({ kind }) => kind === 'missingMaster')?.name;
}
