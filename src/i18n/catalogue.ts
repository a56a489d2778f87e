// The shape of a language: the texts that the page starts with. A language in which one is missing does not compile.
// Boundary: the texts of Shards and of lazy panels load with them, from the folder `lazy`.
import type { ActionRefusal } from '../engine/actions/refusals.ts';
import type { ConfigError } from '../engine/config.ts';
import type { Note, NoteType } from '../engine/record.ts';
import type { NodeView, ServerView } from '../engine/survey/view.ts';
import type { ActionOutcomeTexts } from './texts/story/actionOutcomes.ts';
import type { GrowthTexts } from './texts/story/growth.ts';
import type { SlotlessTexts } from './texts/stage/slotless.ts';
import type { MenuTexts } from './texts/stage/menus.ts';
import type { GestureTexts } from './texts/stage/gestures.ts';
import type { AppTexts } from './texts/story/app.ts';
import type { FactTexts } from './texts/story/facts.ts';
import type { LabTexts } from './texts/story/lab.ts';
import type { Labels } from './texts/panels/labels.ts';
import type { OfferTexts } from './texts/stage/offers.ts';
import type { HeadlineText, Situation, SituationOf } from './texts/story/situation.ts';
import type { StageTexts } from './texts/stage/stage.ts';
import type { Text } from './formatting/text.ts';
import type { Language } from '../runs/languages.ts';
import type { ChapterTexts } from './texts/story/chapters.ts';
import type { CommandTexts } from './texts/story/commands.ts';
import type { CompareButtonTexts } from './texts/panels/compare.ts';
import type { ChartTexts } from './texts/panels/charts.ts';
import type { TopicTexts } from './texts/panels/topics.ts';
import type { TrafficTexts } from './texts/panels/traffic.ts';
import type { ScenarioTexts } from './texts/panels/scenarios.ts';
import type { ShareTexts } from './texts/panels/share.ts';
import type { KeyTexts } from './texts/story/key.ts';
import type { SlotTexts } from './texts/panels/slots.ts';
import type { Terminology } from './terminology.ts';
import type { TimeTexts } from './texts/panels/time.ts';
import type { EmbedTexts } from './texts/pages/embed.ts';
import type { ServedTexts } from './texts/panels/served.ts';
import type { StartTexts } from './texts/pages/start.ts';
import type { TourTexts } from './texts/panels/tour.ts';
import type { MigrationNote } from './texts/story/migration.ts';

/** The note of one type, also if several types share a shape. */
export type NoteOf<K extends NoteType, N = Note> = N extends { readonly type: infer T }
  ? K extends T
    ? N
    : never
  : never;

/**
 * The text of each type of note. It says what happened, but not who did it: `subject` and this make a
 * sentence.
 */
export type NoteTexts = { readonly [K in NoteType]: (note: NoteOf<K>) => Text };

/** Notes of an operator's work: nodes that come and go, slots that move, manual failovers. */
export type OperationNote =
  | 'added'
  | 'meetStarted'
  | 'met'
  | 'handshakeFailed'
  | 'nodeLearned'
  | 'addressUpdated'
  | 'forgotten'
  | 'meetRepeated'
  | 'leftShard'
  | 'openSlotInherited'
  | 'nodeReset'
  | 'replicates'
  | 'slotsAssigned'
  | 'slotsReleased'
  | 'slotsFound'
  | 'slotOpened'
  | 'slotClosed'
  | 'keyMigrated'
  | 'migrationFailed'
  | 'keysDeleted'
  | MigrationNote
  | 'replicaMigrated'
  | 'manualFailoverStarted'
  | 'writesPaused'
  | 'manualFailoverReady'
  | 'manualFailoverTimedOut'
  | 'handoverSkipped'
  | 'writesResumed'
  | 'epochBumped'
  | 'configEpochSet';

/** Notes of sentinels. */
export type SentinelNoteType = Extract<
  NoteType,
  `${'+' | '-'}${string}` | 'downReported' | 'leaderVoteReceived' | 'simulatedFailure' | 'confRefused'
>;

export type SituationTexts = {
  readonly [K in Situation['type']]: (situation: SituationOf<K>) => HeadlineText;
};

export interface Catalogue {
  readonly language: Language;
  /** The word that the texts have for a master. */
  readonly terms: Terminology;
  readonly labels: Labels;
  readonly notes: NoteTexts;
  /**
   * The texts for deployments without a cluster, for the menu that chooses a deployment, and for its form.
   */
  readonly slotless: SlotlessTexts;
  readonly lab: LabTexts;
  readonly facts: FactTexts;
  readonly app: AppTexts;
  /** Puts the zone in front of a headline about a server that has stopped with its whole zone. */
  readonly inLostZone: (zone: string, headline: string) => string;
  readonly situations: SituationTexts;
  readonly trouble: TroubleTexts;
  /** The names of the actions that the page offers. */
  readonly offers: OfferTexts;
  readonly growth: GrowthTexts;
  readonly actionOutcomes: ActionOutcomeTexts;
  readonly topics: TopicTexts;
  readonly scenarios: ScenarioTexts;
  readonly menus: MenuTexts;
  readonly gestures: GestureTexts;
  readonly stage: StageTexts;
  readonly chapters: ChapterTexts;
  readonly compare: CompareButtonTexts;
  readonly charts: ChartTexts;
  readonly traffic: TrafficTexts;
  readonly share: ShareTexts;
  readonly slots: SlotTexts;
  readonly key: KeyTexts;
  readonly commands: CommandTexts;
  readonly time: TimeTexts;
  readonly served: ServedTexts;
  readonly start: StartTexts;
  readonly tour: TourTexts;
  readonly embed: EmbedTexts;
  /** The word for the user as the subject of a sentence: `you`. Empty in a language that leaves it out. */
  readonly you: string;
  /** Names the client that is connected to one server: "n1’s client". */
  readonly clientOf: (server: string) => string;
  readonly chaos: string;
  /**
   * The words for who performs the actions of a scenario's script, as the subject of a sentence: "an
   * operator".
   */
  readonly scenario: string;
  /** Turns a name into the subject of a sentence about a note. Empty if the sentence has none. */
  readonly subject: (who: string) => string;
  /** Joins a subject and a note's text into a whole sentence, for screen readers. */
  readonly whole: (who: string, what: string) => string;
  /** The other processes to which the same happened: "n3, n4 and n5 too". */
  readonly also: (others: readonly string[]) => string;
  /** Formats a duration of virtual time, given in µs: 716 ms, 2.0 s, 1 min 5 s. */
  readonly length: (us: number) => string;
  readonly number: (n: number) => string;
  /** Formats a share from 0 to 1 as a percentage. */
  readonly percent: (share: number) => string;
  readonly masters: (n: number) => string;
  readonly replicas: (n: number) => string;
  readonly role: Readonly<Record<NodeView['role'], string>>;
  readonly state: Readonly<Record<NodeView['state'], string>>;
  readonly process: Readonly<Record<NodeView['process'], string>>;
  /** Words a node's state with its numbers: "suspected by 1 of 2 needed". */
  readonly stateOf: (node: NodeView) => string;
  /** Formats a server's slot ranges, such as `0–5460`, or says that it has none. */
  readonly slotsOf: (server: ServerView) => string;
}

/**
 * The page's own error messages: for a crash of the simulation, a worker that has stopped or cannot start, a
 * refused action, and an invalid setting or URL parameter. Redis's error replies are not among them.
 */
export interface TroubleTexts {
  readonly panic: string;
  readonly panicHelp: string;
  readonly report: string;
  readonly copy: string;
  readonly copied: string;
  readonly startAgain: string;
  readonly refusedAction: string;
  readonly noWorker: string;
  /**
   * The messages for an engine worker that has ended by itself, or does not answer. `at` is a time on the
   * clock.
   */
  readonly lost: {
    readonly goesOn: (at: string) => string;
    readonly stopped: string;
    readonly failed: string;
    readonly partMissing: string;
    readonly silent: string;
    readonly tryAgain: string;
  };
  /** Says that the run waits for a download. */
  readonly loading: string;
  /** Says the same before a list of the actions that wait with it. */
  readonly loadingFor: string;
  readonly checkConnection: string;
  /** Why an action was refused: "n1 is dead". */
  readonly actionRefused: (refusal: ActionRefusal) => string;
  /** Why a press was refused before the engine saw it. */
  readonly pressRefused: Readonly<Record<'partMissing' | 'stillAdding', string>>;
  readonly configRefused: (error: ConfigError) => string;
  /** The message for a URL that names a release that is not simulated. */
  readonly nearestVersion: (given: string, version: string) => string;
  readonly ignoredVersion: (version: string) => string;
  readonly newerVersion: (given: string, version: string) => string;
  /** The message for an invalid value in the URL, which counts as not given. */
  readonly valueFellBack: (error: ConfigError) => string;
}

/**
 * Returns a function that picks texts in a catalogue's language. It is for texts that only a lazy panel shows:
 * they are not in the catalogue, and load with that panel, in all languages.
 */
export const byLanguage =
  <Texts>(texts: Readonly<Record<Language, Texts>>) =>
  ({ language }: Pick<Catalogue, 'language'>): Texts =>
    texts[language];

/** The text of any note. The table has a function for each type, but the compiler cannot follow that. */
export const noteText = ({ notes }: Catalogue, note: Note): Text =>
  (notes[note.type] as (note: Note) => Text)(note);
