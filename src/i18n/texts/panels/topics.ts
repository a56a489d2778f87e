// The words of the catalogue and of the legend. Boundary: types only.
import type { TopicName } from '../../../runs/scenarios/topics.ts';

export type Sign =
  | 'master'
  | 'replica'
  | 'dead'
  | 'sentinel'
  | 'replication'
  | 'requests'
  | 'failures'
  | 'cut'
  | 'arc'
  | 'unserved'
  | 'bar'
  | 'squares'
  | 'vessel'
  | 'moved'
  | 'load'
  | 'queue'
  | 'copied'
  | 'missing'
  | 'atRisk'
  | 'lost';

/** The signs that the legend sketches, because no thumbnail has them. */
export type SketchedSign =
  | 'lane'
  | 'masterLane'
  | 'deadLane'
  | 'frozenLane'
  | 'message'
  | 'messageUnderWay'
  | 'lostMessage'
  | 'event'
  | 'action'
  | 'wait'
  | 'frozen'
  | 'outside'
  | 'candidate'
  | 'countdown'
  | 'promoted'
  | 'condition'
  | 'suspicion'
  | 'ballots'
  | 'seats'
  | 'dots'
  | 'serverMessage'
  | 'behind'
  | 'brokenLink'
  | 'fullResync'
  | 'request'
  | 'command'
  | 'refusal'
  | 'lock'
  | 'redirect'
  | 'slotTable'
  | 'pin'
  | 'value'
  | 'otherValue'
  | 'mesh'
  | 'key'
  | 'keyCopy'
  | 'lostKey'
  | 'evicted'
  | 'oldRim'
  | 'ribbon'
  | 'oldPlace'
  | 'clients'
  | 'people'
  | 'database'
  | 'zone'
  | 'hotKey'
  | 'hotKeyPin'
  | 'storage'
  | 'rdbFile'
  | 'aofFile'
  | 'loaded'
  | 'unsaved'
  | 'migratingRange'
  | 'unservedRange'
  | 'keysMove'
  | 'oldLimit'
  | 'drained'
  | 'folded'
  | 'pale'
  | 'overwritten'
  | 'backlog'
  | 'bracket'
  | 'order'
  | 'doubledOrder'
  | 'placedAnyway'
  | 'watch'
  | 'watchDown'
  | 'healedCut'
  | 'promotion';

export interface TopicTexts {
  readonly title: string;
  readonly questions: Readonly<Record<TopicName, string>>;
  readonly answers: TopicAnswers;
  readonly next: (question: string) => string;
  readonly nextQuestion: string;
  readonly lastQuestion: string;
  readonly tour: string;
  /** The title of the comparison of Sentinel and Cluster. */
  readonly sentinelOrCluster: string;
  readonly designYourOwn: string;
  readonly course: string;
  readonly counts: Readonly<Record<'lessons' | 'puzzles' | 'variants', (count: number) => string>>;
  readonly puzzle: string;
  readonly article: string;
}

/** The last headline of each topic whose usual one would not answer its question. */
export interface TopicAnswers {
  readonly load: string;
  readonly growth: string;
  replication(heir: string): string;
  sentinel(heir: string): string;
  operations(replica: string, master: string): string;
}

/** The texts of the legend. */
export interface LegendTexts {
  readonly sketches: Readonly<Record<SketchedSign, string>>;
  readonly signs: Readonly<Record<Sign, string>>;
}
