// Questions to a run, and their answers: what an observer looks at on request. Questions are no actions.
// Source: the run's own state and notes. Boundary: reads only; no question changes what happens next.
import { readBeliefs } from './beliefs';
import type { Beliefs, BeliefsQuestion } from './beliefs';
import { readCommand } from './command';
import type { CommandQuestion, SeenCommand } from './command';
import { readDeployment } from './deployment';
import type { DeploymentQuestion, DeploymentSnapshot } from './deployment';
import { readDisk } from './disk';
import type { DiskQuestion, SeenDisk } from './disk';
import { readDisputes } from './disputes';
import type { Disputes, DisputesQuestion } from './disputes';
import { readFacts } from './facts';
import type { FactsQuestion, SeenFacts } from './facts';
import { readKeys } from './keys';
import type { KeysPage, KeysQuestion } from './keys';
import { readLedger } from './ledger';
import type { LedgerPage, LedgerQuestion } from './ledger';
import { readLinks } from './links';
import type { Links, LinksQuestion } from './links';
import { readLog } from './log';
import type { LogQuestion, SeenLog } from './log';
import type { QueriedRun } from './queriedRun';
import { readLosses } from './losses';
import type { Losses, LossesQuestion } from './losses';
import { readNotes } from './notes';
import type { AllNotes, NotesQuestion } from './notes';
import { readReplaced } from './replaced';
import type { ReplacedAnswer, ReplacedQuestion } from './replaced';
import { readReport } from './report';
import type { Report, ReportQuestion } from './report';
import { readReshard } from './reshard';
import type { ReshardProgress, ReshardQuestion } from './reshard';
import { readSaid } from './said';
import type { SaidPage, SaidQuestion } from './said';
import { readScreen } from './screen';
import type { ScreenPage, ScreenQuestion } from './screen';
import { readServerSettings } from './serverSettings';
import type { ServerSettingsPage, ServerSettingsQuestion } from './serverSettings';
import { readObjection, readSettings } from './settings';
import type { ObjectionQuestion, SeenObjection, SettingsPage, SettingsQuestion } from './settings';
import { readSlots } from './slots';
import type { SlotMap, SlotsQuestion } from './slots';
import { readStream } from './stream';
import { readWire } from './wire';
import type { Wire, WireQuestion } from './wire';
import type { StreamQuestion, StreamTail } from './stream';
import { readValue } from './value';
import type { SeenValue, ValueQuestion } from './value';
import { readWatched } from './watched';
import type { WatchedAnswer, WatchedQuestion } from './watched';
import { readWhy } from './why';
import type { SeenWhy, WhyQuestion } from './why';
import { readWhyNot } from './whyNot';
import type { SeenWhyNot, WhyNotQuestion } from './whyNot';

/** A query to a run. Each kind has its own file here, a member in both unions, and a case below. */
export type Question =
  | BeliefsQuestion
  | CommandQuestion
  | DeploymentQuestion
  | DiskQuestion
  | DisputesQuestion
  | FactsQuestion
  | KeysQuestion
  | LedgerQuestion
  | LinksQuestion
  | LogQuestion
  | LossesQuestion
  | NotesQuestion
  | ObjectionQuestion
  | ReplacedQuestion
  | ReportQuestion
  | ReshardQuestion
  | SaidQuestion
  | ScreenQuestion
  | ServerSettingsQuestion
  | SettingsQuestion
  | SlotsQuestion
  | StreamQuestion
  | ValueQuestion
  | WatchedQuestion
  | WireQuestion
  | WhyQuestion
  | WhyNotQuestion;
export type Answer =
  | Beliefs
  | SeenCommand
  | DeploymentSnapshot
  | Disputes
  | SeenDisk
  | SeenFacts
  | KeysPage
  | LedgerPage
  | Links
  | SeenLog
  | Losses
  | AllNotes
  | SeenObjection
  | ReplacedAnswer
  | Report
  | ReshardProgress
  | SaidPage
  | ScreenPage
  | ServerSettingsPage
  | SettingsPage
  | SlotMap
  | StreamTail
  | SeenValue
  | WatchedAnswer
  | Wire
  | SeenWhy
  | SeenWhyNot;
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
  switch (question.kind) {
    case 'beliefs':
      return readBeliefs(question, looked);
    case 'command':
      return readCommand(question);
    case 'deployment':
      return readDeployment(looked);
    case 'disputes':
      return readDisputes(looked);
    case 'disk':
      return readDisk(question, looked);
    case 'facts':
      return readFacts(question, looked);
    case 'keys':
      return readKeys(question, looked);
    case 'ledger':
      return readLedger(question, looked);
    case 'links':
      return readLinks(question, looked);
    case 'log':
      return readLog(question, looked);
    case 'losses':
      return readLosses(looked);
    case 'notes':
      return readNotes(looked);
    case 'objection':
      return readObjection(question, looked);
    case 'replaced':
      return readReplaced(looked);
    case 'report':
      return readReport(question, looked);
    case 'reshard':
      return readReshard(looked, question.withFixes);
    case 'said':
      return readSaid(question, looked);
    case 'screen':
      return readScreen(question, looked);
    case 'serverSettings':
      return readServerSettings(question, looked);
    case 'settings':
      return readSettings(question, looked);
    case 'slots':
      return readSlots(looked);
    case 'value':
      return readValue(question, looked);
    case 'watched':
      return readWatched(question, looked);
    case 'wire':
      return readWire(question, looked);
    case 'stream':
      return readStream(question, looked);
    case 'why':
      return readWhy(question, looked);
    case 'whyNot':
      return readWhyNot(question, looked);
  }
}
