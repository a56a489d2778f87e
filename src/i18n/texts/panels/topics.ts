// The words of the catalogue and of the legend. Boundary: types only.
import type { TopicName } from '../../../runs/share/topics';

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
  | 'key'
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
  | 'deadLane'
  | 'message'
  | 'lostMessage'
  | 'frozen'
  | 'promoted'
  | 'condition'
  | 'suspicion'
  | 'ballots'
  | 'serverMessage'
  | 'behind'
  | 'fullResync'
  | 'command'
  | 'refusal'
  | 'redirect'
  | 'slotTable'
  | 'pin'
  | 'otherValue'
  | 'mesh'
  | 'oldPlace'
  | 'clients'
  | 'people'
  | 'database'
  | 'zone'
  | 'hotKey'
  | 'hotKeyPin'
  | 'storage'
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
  | 'watch';

export interface TopicTexts {
  readonly title: string;
  readonly questions: Readonly<Record<TopicName, string>>;
  readonly next: (question: string) => string;
  readonly nextQuestion: string;
  readonly tour: string;
  readonly course: string;
  readonly counts: Readonly<Record<'lessons' | 'puzzles' | 'variants', (count: number) => string>>;
  readonly puzzle: string;
  readonly article: string;
}

/** The texts of the legend. */
export interface LegendTexts {
  readonly sketches: Readonly<Record<SketchedSign, string>>;
  readonly signs: Readonly<Record<Sign, string>>;
}
