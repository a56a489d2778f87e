// Questions to a run, and their answers: what an observer looks at on request. Questions are no actions.
// Source: the run's own state and notes. Boundary: reads only; no question changes what happens next.
import { readBeliefs } from './beliefs';
import { readCommand } from './command';
import { readDeployment } from './deployment';
import { readDisk } from './disk';
import { readDisputes } from './disputes';
import { readFacts } from './facts';
import { readKeys } from './keys';
import { readLedger } from './ledger';
import { readLinks } from './links';
import { readLog } from './log';
import type { QueriedRun } from './queriedRun';
import { readLosses } from './losses';
import { readNotes } from './notes';
import { readReplaced } from './replaced';
import { readReport } from './report';
import { readReshard } from './reshard';
import type { ReshardQuestion } from './reshard';
import { readSaid } from './said';
import { readScreen } from './screen';
import { readServerSettings } from './serverSettings';
import { readObjection, readSettings } from './settings';
import { readSlots } from './slots';
import { readStream } from './stream';
import { readWire } from './wire';
import { readValue } from './value';
import { readWatched } from './watched';
import { readWhy } from './why';
import { readWhyNot } from './whyNot';

/** The function that answers each kind of question. */
const readers = {
  beliefs: readBeliefs,
  command: readCommand,
  deployment: (_: { readonly kind: 'deployment' }, looked: QueriedRun) => readDeployment(looked),
  disputes: (_: { readonly kind: 'disputes' }, looked: QueriedRun) => readDisputes(looked),
  disk: readDisk,
  facts: readFacts,
  keys: readKeys,
  ledger: readLedger,
  links: readLinks,
  log: readLog,
  losses: (_: { readonly kind: 'losses' }, looked: QueriedRun) => readLosses(looked),
  notes: (_: { readonly kind: 'notes' }, looked: QueriedRun) => readNotes(looked),
  objection: readObjection,
  replaced: (_: { readonly kind: 'replaced' }, looked: QueriedRun) => readReplaced(looked),
  report: readReport,
  reshard: ({ withFixes }: ReshardQuestion, looked: QueriedRun) => readReshard(looked, withFixes),
  said: readSaid,
  screen: readScreen,
  serverSettings: readServerSettings,
  settings: readSettings,
  slots: (_: { readonly kind: 'slots' }, looked: QueriedRun) => readSlots(looked),
  value: readValue,
  watched: readWatched,
  wire: readWire,
  stream: readStream,
  why: readWhy,
  whyNot: readWhyNot,
} as const;
type Reader = (typeof readers)[keyof typeof readers];

/** A query to a run. Each kind has its own file here, and a row in `readers`. */
export type Question = Parameters<Reader>[0];
export type Answer = NonNullable<ReturnType<Reader>>;
/** The type of the answer to a question, which has the same `kind`. */
export type AnswerTo<Q extends Question> = Extract<Answer, { readonly kind: Q['kind'] }>;

export type { QueriedRun } from './queriedRun';
export type { Beliefs } from './beliefs';
export type { DeploymentSnapshot } from './deployment';
export type { Dispute, HealthOpinion } from './disputes';
export type { KeysPage, SeenKey } from './keys';
export type { LedgerPage } from './ledger';
export type { SeenConnection, SeenEnd, SeenLink } from './links';
export type { DroppedHistory } from './replaced';
export type { Report } from './report';
export type { SaidLine } from './said';
export type { SeenDisk } from './disk';
export type { ServerSettings } from './serverSettings';
export type { SeenSetting } from './settings';
export type { SlotMap } from './slots';
export type { SeenMessage } from './wire';
export type { StreamTail } from './stream';
export type { Condition } from './conditions';

/** Answers a question about a run. Null if there is no process or thing of that name. */
export function answer(question: Question, looked: QueriedRun): Answer | null {
  const read = readers[question.kind] as (question: Question, looked: QueriedRun) => Answer | null;
  return read(question, looked);
}
