// What a chapter of the story can tell, and the shape of its words.
// Boundary: types only; panels/story/chapters finds the notes that make a chapter.
import type { LossReason } from '../engine/survey/view';
import type { Deployment } from './slotless';
import type { PresetName } from './labels';

export interface Opening {
  readonly title: string;
  readonly line: string;
}

/** What a person, chaos or the preset did to processes. */
export type Did = 'killed' | 'unplugged' | 'frozen' | 'thawed' | 'restarted' | 'emptied';
export type By = 'you' | 'chaos' | 'world';

export type ChapterSummary =
  | { readonly type: 'action'; readonly did: Did; readonly who: readonly string[]; readonly by: By }
  /** What a restarted process got back from its disk. */
  | {
      readonly type: 'loaded';
      readonly node: string;
      readonly from: 'rdb' | 'aof';
      readonly keys: number;
    }
  | { readonly type: 'ended'; readonly node: string; readonly how: 'shutdown' | 'crash' }
  | {
      readonly type: 'cut';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly oneWay: boolean;
      readonly by: By;
    }
  | { readonly type: 'healed'; readonly by: By }
  /** Any other action: the text of its note is used. */
  | { readonly type: 'did' }
  // Failover by vote
  | {
      readonly type: 'suspected';
      readonly node: string;
      /** Only the masters: suspicions of replicas do not count. */
      readonly by: readonly string[];
      readonly silence: number;
    }
  | { readonly type: 'heardAgain'; readonly node: string }
  | {
      readonly type: 'failed';
      readonly node: string;
      readonly have: number;
      readonly masters: number;
    }
  | {
      readonly type: 'election';
      readonly node: string;
      readonly step: 'waits' | 'asks' | 'won' | 'expired';
      readonly delay: number;
      readonly yes: readonly string[];
      readonly need: number;
      readonly unanswered: readonly string[];
    }
  | {
      readonly type: 'standsNot';
      readonly node: string;
      readonly why: 'dataTooOld' | 'noSlots' | 'forbidden';
    }
  | { readonly type: 'promoted'; readonly node: string }
  | {
      readonly type: 'followed';
      readonly client: string;
      /** The server that told it, if one did. */
      readonly by: string | null;
      readonly to: string;
    }
  /** `master` is null until the node has been told which master to follow. */
  | { readonly type: 'replaced'; readonly node: string; readonly master: string | null }
  | { readonly type: 'minority'; readonly nodes: readonly string[]; readonly refuses: boolean }
  | { readonly type: 'uncovered'; readonly nodes: readonly string[] }
  | {
      readonly type: 'ordered';
      readonly node: string;
      readonly master: string;
      readonly how: 'FAILOVER' | 'FORCE' | 'TAKEOVER';
      readonly timedOut: boolean;
    }
  // Failover by sentinels
  | {
      readonly type: 'missed';
      readonly node: string;
      readonly by: readonly string[];
    }
  | { readonly type: 'down'; readonly node: string; readonly have: number; readonly quorum: number }
  | {
      readonly type: 'lead';
      readonly node: string;
      readonly yes: readonly string[];
      readonly need: number;
      readonly step: 'asks' | 'won' | 'expired';
    }
  | { readonly type: 'chosen'; readonly by: string; readonly node: string; readonly done: boolean }
  | { readonly type: 'noneChosen'; readonly by: string }
  | { readonly type: 'told'; readonly from: string; readonly to: string }
  | { readonly type: 'tilt'; readonly node: string }
  // Data
  | { readonly type: 'master'; readonly node: string }
  | {
      readonly type: 'follows';
      readonly node: string;
      readonly from: string | null;
      readonly master: string;
    }
  | {
      readonly type: 'copied';
      readonly node: string;
      readonly master: string;
      readonly bytes: number;
      readonly done: boolean;
    }
  | {
      readonly type: 'lost';
      readonly by: string;
      readonly why: LossReason;
    }
  | {
      readonly type: 'moved';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly done: boolean;
    }
  | { readonly type: 'joined'; readonly node: string; readonly done: boolean }
  | { readonly type: 'forgotten'; readonly node: string }
  | { readonly type: 'reset'; readonly node: string; readonly how: 'soft' | 'hard' }
  // Clients
  | {
      readonly type: 'asked';
      readonly who: string;
      readonly command: string;
      readonly slot: number | null;
      readonly reply: string | null;
    }
  | {
      readonly type: 'redirected';
      readonly by: string;
      readonly to: string;
      readonly how: 'MOVED' | 'ASK';
      readonly slot: number;
    }
  | { readonly type: 'answered'; readonly from: string; readonly text: string; readonly isError: boolean }
  | { readonly type: 'stale'; readonly from: string; readonly key: string; readonly behind: number }
  | { readonly type: 'refused'; readonly from: string; readonly error: string }
  | { readonly type: 'fault'; readonly rule: string };

export type SummaryType = ChapterSummary['type'];
export type SummaryOf<K extends SummaryType> = Extract<ChapterSummary, { readonly type: K }>;

/** What is still to come; the page shows it in grey. */
export type Ahead =
  | 'killMaster'
  | 'killReplica'
  | 'suspect'
  | 'agree'
  | 'elect'
  | 'takeOver'
  | 'clientsFollow'
  | 'sentinelsMiss'
  | 'sentinelsAgree'
  | 'sentinelLeads'
  | 'sentinelPromotes'
  | 'clientsTold'
  | 'promoteByHand'
  | 'restart';

/** Why something will not come, with the figures of the rule. */
export interface Never {
  readonly why: 'noMajority' | 'noReplica' | 'dataTooOld' | 'forbidden' | 'tooFewSentinels';
  readonly node: string;
  readonly have: number;
  readonly need: number;
}

export interface ChapterTexts {
  readonly summaries: {
    readonly [K in SummaryType]: {
      readonly title: (summary: SummaryOf<K>) => string;
      readonly line?: (summary: SummaryOf<K>) => string;
    };
  };
  readonly ahead: Readonly<Record<Ahead, string>>;
  readonly never: Readonly<
    Record<Never['why'], (never: Never) => { readonly title: string; readonly line: string }>
  >;
  /** The first chapter: the world at its start. */
  readonly start: Readonly<Record<Deployment, Opening>>;
  /** For presets that show something of their own. */
  readonly openings: Readonly<Partial<Record<PresetName, Opening>>>;
  /** An instant of the run: 8.6 s, 1:05. */
  readonly at: (us: number) => string;
  /** The button that plays again from just before the last action. */
  readonly replay: string;
  /** Below a vote: the nodes that have voted, and those that have not answered. */
  readonly saidYes: (node: string) => string;
  readonly notAnswered: (node: string) => string;
  /** The same, if there are too many nodes to name. */
  readonly votes: (have: number, need: number) => string;
}
