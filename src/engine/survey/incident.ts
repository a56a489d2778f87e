// Where the last incident began, so that a headline is charged only with the outages and lost writes of its own event.
// Boundary: an observer's memory.
import type { Outages } from '../availability/outages';
import { watchersIn } from '../checkers/sentinelReach';
import type { NoteBody } from '../kernel/process';
import type { RunState } from '../kernel/state';
import { isFailingOver } from '../sentinel/state';

export interface Incident {
  /** The totals when it began. */
  before: { readonly unserved: number; readonly lost: number };
  /** The lost writes when all was last served. */
  lostBeforeOutage: number;
}

export const createIncident = (): Incident => ({ before: { unserved: 0, lost: 0 }, lostBeforeOutage: 0 });

/** Notes that begin an incident, unless an outage is going on. */
const beginnings: ReadonlySet<string> = new Set([
  'killed',
  'unplugged',
  'exited',
  'frozen',
  'cut',
  'diskStalled',
  'manualFailoverStarted',
]);

/** Sentinels replace a master by themselves, so the incident began with its fault. */
const isFaultAnswered = (run: RunState): boolean =>
  watchersIn(run).some(({ status, group }) => status === 'up' && isFailingOver(group) && !group.forced);

/** Call it before service is checked, since that may begin an outage. */
export function rememberLosses(incident: Incident, writes: Outages, lost: number): void {
  if (writes.since === null) incident.lostBeforeOutage = lost;
}

/** Without a cluster, a promotion begins an incident too. During an outage, that incident began with the outage. */
export function followIncident(incident: Incident, run: RunState, writes: Outages, { type }: NoteBody): void {
  const isServed = writes.since === null;
  const begins =
    type === 'becameMaster' ? !(isServed && isFaultAnswered(run)) : isServed && beginnings.has(type);
  if (begins) incident.before = { unserved: writes.total, lost: incident.lostBeforeOutage };
}
