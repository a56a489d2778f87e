// The chapter of each note: its kind, and the process that it is about. Null is for routine, which is in no chapter.
// The compiler asks for the place of every new type of note.
import type { NoteOf } from '../../../i18n/catalogue';
import type { SummaryType } from '../../../i18n/chapters';
import type { ActionNote } from '../../../engine/record';
import type { Note, NoteType } from '../../run';
import { isCalm } from './known';
import type { Known } from './known';
import { isClientName } from '../../../engine/names';

export interface Place {
  readonly type: SummaryType;
  readonly about: string;
  /** It joins a chapter, but never begins one. */
  readonly joins?: true;
}

const opens = (type: SummaryType, about = ''): Place => ({ type, about });
const joins = (type: SummaryType, about = ''): Place => ({ type, about, joins: true });

/** All redirects of a person's command are told; those of a workload only if they matter to the story. */
function redirectPlace(note: Note & { readonly to: string }, known: Known): Place | null {
  const begin = note.type === 'redirected' ? opens : joins;
  const asked = note.causes.find((cause) => known.asked.has(cause));
  if (asked !== undefined) return begin('redirected', `${asked}`);
  if (known.successors.has(note.to)) return begin('followed', note.to);
  return isCalm(known) ? begin('redirected') : null;
}

/** Actions of the same kind by the same person, or by chaos, are told together. */
const actionOf = (note: Note, { scripted }: Known): string =>
  [note.type, 'by' in note ? note.by : scripted.has(note.at), 'disk' in note ? note.disk : ''].join(' ');

/** All replicas of a master take part in the same election. */
const electionOf = (candidate: string, { follows }: Known): string => follows.get(candidate) ?? candidate;

function pfailPlace({ process, about }: Note & { readonly about: string }, { isolated }: Known): Place {
  return isolated.has(process) && !isolated.has(about) ? opens('minority') : opens('suspected', about);
}

type Places = {
  readonly [K in Exclude<NoteType, ActionNote['type']>]:
    ((note: NoteOf<K>, known: Known) => Place | null) | null;
};

const places: Places = {
  killed: (note, known) => opens('action', actionOf(note, known)),
  unplugged: (note, known) => opens('action', actionOf(note, known)),
  frozen: (note, known) => opens('action', actionOf(note, known)),
  thawed: (note, known) => opens('action', actionOf(note, known)),
  restarted: (note, known) => opens('action', actionOf(note, known)),
  cut: (note) => opens(note.type, `${note.n}`),
  healed: (note) => opens(note.type, `${note.n}`),
  linkChanged: (note) => opens('did', `${note.n}`),
  cpuChanged: (note) => opens('did', `${note.n}`),
  tampered: (note) => opens('did', `${note.n}`),
  chaosChanged: (note) => opens('did', `${note.n}`),
  failoverStarted: (note) => opens('did', `${note.n}`),
  failoverAborted: (note) => opens('did', `${note.n}`),
  simulatedFailure: (note) => opens('did', `${note.n}`),
  command: (note) => opens(note.process.startsWith('op') ? 'did' : 'asked', `${note.n}`),
  operatorDone: () => joins('moved'),
  loaded: (note) => opens('loaded', note.process),
  exited: (note) => opens('ended', note.process),
  pfail: (note, known) => pfailPlace(note, known),
  failureReported: (note) => (note.reports > note.needed ? null : joins('suspected', note.about)),
  pfailCleared: (note) => joins('suspected', note.about),
  fail: (note) => (note.by === 'quorum' ? opens('failed', note.about) : joins('failed', note.about)),
  failCleared: (note) => opens('heardAgain', note.about),
  electionScheduled: (note, known) => opens('election', electionOf(note.process, known)),
  electionStarted: (note, known) => opens('election', electionOf(note.process, known)),
  electionPostponed: (note, known) => joins('election', electionOf(note.process, known)),
  voteCounted: (note, known) => joins('election', electionOf(note.process, known)),
  electionExpired: (note, known) => joins('election', electionOf(note.process, known)),
  voted: (note, known) => joins('election', electionOf(note.for, known)),
  voteRefused: (note, known) => joins('election', electionOf(note.for, known)),
  electionRefused: (note) => opens('standsNot', note.process),
  promoted: (note) => opens('promoted', note.process),
  slotsUpdated: (note) => joins('promoted', note.owner),
  updateSent: (note) => joins('promoted', note.owner),
  demoted: (note) => opens('replaced', note.process),
  clusterDown: (note) => (note.why === 'minority' ? opens('minority') : opens('uncovered')),
  clusterUp: () => joins('uncovered'),
  manualFailoverStarted: (note) => opens('ordered', note.process),
  writesPaused: (note) => joins('ordered', note.for),
  manualFailoverReady: (note) => joins('ordered', note.process),
  manualFailoverTimedOut: (note) => joins('ordered', note.process),
  '+sdown': (note) => opens('missed', note.about),
  downReported: (note) => joins('missed', note.about),
  '+odown': (note) => opens('down', note.about),
  '-sdown': (note) => opens('heardAgain', note.about),
  '+try-failover': (note) => opens('lead', note.process),
  '+vote-for-leader': (note) => joins('lead', note.for),
  leaderVoteReceived: (note) => joins('lead', note.process),
  '+elected-leader': (note) => joins('lead', note.process),
  '-failover-abort-not-elected': (note) => joins('lead', note.process),
  '+selected-slave': () => opens('chosen'),
  '+failover-state-send-slaveof-noone': () => joins('chosen'),
  '+failover-state-wait-promotion': () => joins('chosen'),
  '+promoted-slave': () => joins('chosen'),
  '+failover-state-reconf-slaves': () => joins('chosen'),
  '+slave-reconf-sent': () => joins('chosen'),
  '+slave-reconf-inprog': () => joins('chosen'),
  '+slave-reconf-done': () => joins('chosen'),
  '-slave-reconf-sent-timeout': () => joins('chosen'),
  '+slave-reconf-sent-be': () => joins('chosen'),
  '-failover-abort-slave-timeout': () => joins('chosen'),
  '-failover-abort-no-good-slave': (note) => opens('noneChosen', note.process),
  '+switch-master': (note) => opens('told', note.to),
  '+convert-to-slave': (note) => opens('replaced', note.about),
  '+tilt': (note) => opens('tilt', note.process),
  '-tilt': (note) => joins('tilt', note.process),
  becameMaster: (note) => opens('master', note.process),
  becameReplica: (note) => opens('follows', note.process),
  replicaMigrated: (note) => opens('follows', note.process),
  replicates: (note) =>
    note.why === 'told' ? opens('follows', note.process) : joins('promoted', note.master),
  fullResync: (note) => opens('copied', note.process),
  replicaLinkUp: (note) => joins('copied', note.process),
  outputLimitReached: (note) => joins('copied', note.replica),
  writeLost: () => opens('lost'),
  slotOpened: () => opens('moved'),
  slotsAssigned: () => opens('moved'),
  slotsReleased: () => opens('moved'),
  keyMigrated: () => opens('moved'),
  migrationFailed: () => joins('moved'),
  slotClosed: () => joins('moved'),
  keysDeleted: () => joins('moved'),
  added: (note) => opens('joined', note.process),
  meetStarted: (note) => joins('joined', note.process),
  met: (note) => joins('joined', note.process),
  nodeLearned: (note) => joins('joined', note.about),
  forgotten: (note) => opens('forgotten', note.about),
  nodeReset: (note) => opens('reset', note.process),
  redirected: (note, known) => redirectPlace(note, known),
  redirectFollowed: (note, known) => redirectPlace(note, known),
  slotTableUpdated: (_, known) =>
    known.successors.size > 0 ? opens('followed', [...known.successors].at(-1)) : null,
  foundMaster: (note, known) => (known.touched ? opens('followed', note.master) : null),
  reply: (note, known) => opens('answered', `${note.causes.find((cause) => known.asked.has(cause)) ?? ''}`),
  gaveUp: (note) => (isClientName(note.process) ? joins('asked') : null),
  clientError: (note, known) =>
    isCalm(known) || note.error.startsWith('NOREPLICAS') ? opens('refused', note.from) : null,
  staleRead: (note) => opens('stale', note.from),
  violation: (note) => opens('fault', note.rule),
  handshakeFailed: null,
  addressUpdated: null,
  epochCollision: null,
  epochBumped: null,
  configEpochSet: null,
  slotsFound: null,
  writesResumed: null,
  partialResync: null,
  replicaLinkDown: null,
  saved: null,
  aofRewritten: null,
  replicasCounted: null,
  clientTimeout: null,
  clientRefused: null,
  clientDisconnected: null,
  writeAcknowledged: null,
  pushed: null,
  socketOpened: null,
  socketSaid: null,
  socketReply: null,
  socketCopied: null,
  socketGarbled: null,
  socketEnded: null,
  socketClosed: null,
  busDeed: null,
  busSought: null,
  busHeard: null,
  busRefused: null,
  busClosed: null,
  operatorSaid: null,
  typed: null,
  prompted: null,
  answered: null,
  printed: null,
  hungUp: null,
  '+monitor': null,
  '-monitor': null,
  '+reset-master': null,
  '-odown': null,
  '+new-epoch': null,
  '+failover-state-select-slave': null,
  '+failover-end': null,
  '+failover-end-for-timeout': null,
  '+config-update-from': null,
  '+slave': null,
  '+sentinel': null,
  '+reboot': null,
  '+role-change': null,
  '-role-change': null,
  '+fix-slave-config': null,
  '+sentinel-address-switch': null,
  '+sentinel-invalid-addr': null,
  '+sentinel-address-update': null,
  '+set': null,
  confRefused: null,
};

/** A note without an entry in the table belongs to an action. The compiler cannot follow that each type has its own function. */
export function placeOf(note: Note, known: Known): Place | null {
  if (!Object.hasOwn(places, note.type)) return opens('did', `${note.n}`);
  return (
    (places[note.type as keyof Places] as ((note: Note, known: Known) => Place | null) | null)?.(
      note,
      known,
    ) ?? null
  );
}
