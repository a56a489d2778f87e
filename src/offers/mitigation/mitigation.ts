// Chooses the mitigation: the one setting that might have limited the latest loss or outage. Pure.
// Boundary: mitigationReplay.ts builds the run that tries it, and the result of a comparison says whether it helped.
import { isProcessEnd, isProcessOrLinkLoss } from '../../engine/actions/notes.ts';
import type { Action, Note } from '../../engine/record.ts';
import type { SettingValues } from '../../i18n/texts/stage/menus.ts';
import type { MitigationKind } from '../../i18n/texts/story/mitigation.ts';
import { historyOf, resultsOf } from '../../story/history/history.ts';
import { isPromotion, latestNoteOfType } from '../../story/state/facts.ts';
import type { Totals } from '../../story/state/run.ts';
import type { OfferContext } from '../actions/offer.ts';
import { parameterValue } from '../../story/commands/parameterChanges.ts';
import { chooseForApp } from './appMitigation.ts';

/**
 * A setting that might have limited a loss or an outage, and the incident to replay with that setting.
 */
export interface Mitigation {
  readonly kind: MitigationKind;
  /** The parameters to try, with their values. */
  readonly values: SettingValues;
  /** The values that these parameters have in the user's run, or had before the user's change, if known. */
  readonly current: SettingValues;
  /** Whether the setting is meant to prevent data loss. Otherwise it is meant to shorten an outage. */
  readonly isForLoss: boolean;
  /** The instant (µs) of the incident's last fault, which identifies the incident. */
  readonly faultAt: number;
  /** The instant (µs) that the result is about: that of the first fault. Older saved runs lack it. */
  readonly since?: number;
  /** The instant (µs) at which the replay begins. */
  readonly from: number;
  /** The instants (µs) at which the user has changed the settings, if the replay is about those. */
  readonly changedAt?: readonly number[];
}

/** What `chooseMitigation` needs besides the `OfferContext` and the notes. */
export interface IncidentFacts extends Pick<
  Totals,
  'lostInIncident' | 'unservedInIncident' | 'writesAtRisk'
> {
  /** The actions of the run so far. */
  readonly past: readonly Action[];
}

/** The faults of the latest incident, and the notes since the last of them. */
interface Incident {
  readonly faults: readonly Note[];
  readonly lastFault: Note;
  readonly aftermath: readonly Note[];
}

type Choice = Pick<Mitigation, 'kind' | 'values'>;
type ParameterReader = (name: string) => string;

const SHORT_TIMEOUT_MS = 2000;
/** The shortest min-replicas-max-lag that a healthy replica meets: it reports once a second. */
const SHORT_LAG_S = 1;
/** How long a replica must be silent before its lag, in whole seconds, exceeds `SHORT_LAG_S`. */
const MIN_SILENCE_US = (SHORT_LAG_S + 1) * 1_000_000;
/** How long before the first fault a replay begins. */
export const LEAD_US = 1_000_000;
/** A replay skips what happened more than this long before the last fault. */
const MAX_LEAD_US = 8_000_000;

const isRecovery = (note: Note): boolean =>
  isPromotion(note) || ['restarted', 'healed', 'thawed'].includes(note.type);

/**
 * Returns the latest fault at or before `at` (µs) as an `Incident`, with the earlier faults since the
 * previous promotion, restart, heal or thaw. Null if there is no fault.
 */
export function incidentAt(notes: readonly Note[], at: number): Incident | null {
  const last = notes.findLastIndex((note) => note.at <= at && isProcessOrLinkLoss(note));
  const lastFault = notes[last];
  if (!lastFault) return null;
  const before = notes.slice(0, last + 1);
  const faults = before
    .slice(before.findLastIndex(isRecovery) + 1)
    .filter((note) => isProcessOrLinkLoss(note) || note.type === 'linkChanged');
  return { faults, lastFault, aftermath: notes.slice(last + 1) };
}

function chooseForDisk({ faults, aftermath }: Incident, valueOf: ParameterReader): Choice | null {
  const restarts = aftermath.filter((note) => note.type === 'restarted');
  if (restarts.length === 0 || restarts.some(({ disk }) => disk === 'empty')) return null;
  if (valueOf('appendonly') !== 'yes') return { kind: 'appendOnly', values: { appendonly: 'yes' } };
  // A killed process leaves its unsynced writes with the kernel, so only a power cut loses them.
  const needsSync = faults.some(({ type }) => type === 'unplugged') && valueOf('appendfsync') !== 'always';
  return needsSync ? { kind: 'fsyncAlways', values: { appendfsync: 'always' } } : null;
}

function chooseForReplication(valueOf: ParameterReader): Choice | null {
  const maxLag = { 'min-replicas-max-lag': `${SHORT_LAG_S}` };
  if (valueOf('min-replicas-to-write') === '0')
    return { kind: 'minReplicas', values: { 'min-replicas-to-write': '1', ...maxLag } };
  return Number(valueOf('min-replicas-max-lag')) > SHORT_LAG_S ? { kind: 'maxLag', values: maxLag } : null;
}

/**
 * Whether the master kept running for long enough after a fault in the incident to notice that its replicas
 * were silent. A slow link does not count as a fault here: for min-replicas-to-write, a replica that is
 * behind but still answers is good.
 */
function couldNoticeSilence({ faults }: Incident, master: string): boolean {
  const endedAt = faults.find((fault) => isProcessEnd(fault) && fault.process === master)?.at ?? Infinity;
  return faults.some((fault) => isProcessOrLinkLoss(fault) && fault.at + MIN_SILENCE_US <= endedAt);
}

/**
 * Chooses a setting that might have prevented a loss of data, or returns null. `loss` is the note of the last
 * lost write, or undefined if only initial keys were lost.
 */
function chooseForLoss(
  incident: Incident,
  loss: Extract<Note, { type: 'writeLost' }> | undefined,
  valueOf: ParameterReader,
): Choice | null {
  const hasFailedOver = incident.aftermath.some(isPromotion);
  if (!loss) return hasFailedOver ? null : chooseForDisk(incident, valueOf);
  if (['memoryOnly', 'unsynced', 'emptyMaster'].includes(loss.why)) return chooseForDisk(incident, valueOf);
  if (!['unreplicated', 'minority', 'copiedOver'].includes(loss.why)) return null;
  if (!hasFailedOver) return chooseForDisk(incident, valueOf);
  // No setting saves the writes on their way to a replica that answers.
  return loss.why === 'minority' || couldNoticeSilence(incident, loss.by)
    ? chooseForReplication(valueOf)
    : null;
}

/**
 * Chooses a shorter failure-detection timeout for an outage that an automatic failover ended, or returns
 * null. A manual failover does not count, since it waits for no timeout. Nor does a failover that came only
 * after a repair, since it may have waited for the repair.
 */
function chooseForOutage({ aftermath }: Incident, valueOf: ParameterReader): Choice | null {
  const detection = latestNoteOfType(aftermath, 'fail', '+odown');
  const recovery = aftermath.find(isRecovery);
  if (!detection || !recovery || !isPromotion(recovery)) return null;
  const name = detection.type === 'fail' ? 'cluster-node-timeout' : 'down-after-milliseconds';
  return Number(valueOf(name)) > SHORT_TIMEOUT_MS
    ? { kind: 'shorterTimeout', values: { [name]: `${SHORT_TIMEOUT_MS}` } }
    : null;
}

/** Returns the instant (µs) at which initial keys were last lost, unless a fault has come since. */
function recentKeyLossAt({ servers }: OfferContext, notes: readonly Note[]): number | undefined {
  const at = Math.max(...servers.flatMap(({ keyLosses = [] }) => keyLosses.map((loss) => loss.at)));
  return at >= (notes.findLast(isProcessOrLinkLoss)?.at ?? Infinity) ? at : undefined;
}

export function instantsOf({ faults, lastFault }: Incident): Pick<Mitigation, 'faultAt' | 'since' | 'from'> {
  const since = (faults[0] ?? lastFault).at;
  return { faultAt: lastFault.at, since, from: Math.max(0, since - LEAD_US, lastFault.at - MAX_LEAD_US) };
}

/**
 * Returns the setting that fits what the latest incident has cost, or null. With a job, only harm to its users
 * counts, and a setting of the application comes before one of the servers.
 */
export function chooseMitigation(
  context: OfferContext,
  notes: readonly Note[],
  facts: IncidentFacts,
): Mitigation | null {
  const { config } = context;
  if (!config || config.app === 'none') return chooseForServers(context, notes, facts);
  const incident = incidentAt(notes, Infinity);
  const since = notes.filter(({ n }) => n > (incident?.faults[0]?.n ?? Infinity));
  const harm = latestNoteOfType(since, 'appFailing', 'ordersLost', 'ordersDoubled');
  if (!incident || !harm || config.lab) return null;
  const choice = chooseForApp(context, config, since);
  return choice
    ? { ...choice, isForLoss: false, ...instantsOf(incident) }
    : chooseForServers(context, notes, facts);
}

/**
 * Returns the servers' setting that fits the cause of the latest loss or outage. Returns null while the
 * incident goes on, if no setting fits, or if the run already has the setting.
 */
function chooseForServers(
  context: OfferContext,
  notes: readonly Note[],
  facts: IncidentFacts,
): Mitigation | null {
  const { config } = context;
  if (!config || config.lab || context.blockers.length > 0 || facts.writesAtRisk > 0) return null;
  const loss = facts.lostInIncident > 0 ? latestNoteOfType(notes, 'writeLost') : undefined;
  const lossAt = loss?.at ?? recentKeyLossAt(context, notes);
  const isForLoss = lossAt !== undefined;
  if (!isForLoss && facts.unservedInIncident === 0) return null;
  const incident = incidentAt(notes, lossAt ?? Infinity);
  if (!incident) return null;
  const valueOf = (name: string): string => parameterValue(name, config, facts.past) ?? '';
  const choice = isForLoss ? chooseForLoss(incident, loss, valueOf) : chooseForOutage(incident, valueOf);
  if (!choice) return null;
  return {
    ...choice,
    current: Object.fromEntries(Object.keys(choice.values).map((name) => [name, valueOf(name)])),
    isForLoss,
    ...instantsOf(incident),
  };
}

/** Whether the latest loss is of writes that a failover left behind, and no setting is left to try. */
export function isLossUnpreventable(
  context: OfferContext,
  notes: readonly Note[],
  facts: IncidentFacts,
): boolean {
  const { config, blockers } = context;
  const loss = facts.lostInIncident > 0 ? latestNoteOfType(notes, 'writeLost') : undefined;
  if (!config || config.lab || blockers.length > 0 || facts.writesAtRisk > 0) return false;
  if (config.app === 'cache') return false;
  if (loss?.why !== 'unreplicated' && loss?.why !== 'minority') return false;
  const hasFailedOver = incidentAt(notes, loss.at)?.aftermath.some(isPromotion) === true;
  return hasFailedOver && chooseMitigation(context, notes, facts) === null;
}

/** Whether a WAIT that the user has typed was answered with fewer replicas than it asked for. */
export function hasWaitFallenShort(notes: readonly Note[]): boolean {
  return historyOf(notes).actions.some(
    (note) =>
      note.type === 'command' &&
      note.argv[0]?.toUpperCase() === 'WAIT' &&
      resultsOf(note, notes).some(
        (end) =>
          end.type === 'reply' && end.reply.type === 'integer' && end.reply.value < Number(note.argv[1]),
      ),
  );
}
