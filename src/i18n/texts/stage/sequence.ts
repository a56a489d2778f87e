// The words of the sequence diagram: on its arrows, beside its events, and for screen readers.
import type { Note } from '../../../engine/record.ts';
import type { MessageMeaning, RedirectMeaning } from '../../../worker/trace/types.ts';

type LabelledMessageType<S extends MessageMeaning> = Exclude<
  S['type'],
  'command' | 'reply' | 'error' | 'packet' | 'redirect'
>;

/** What happens at one process. */
export type SequenceEvent =
  | 'killed'
  | 'unplugged'
  | 'frozen'
  | 'thawed'
  | 'restarted'
  | 'shutDown'
  | 'crashed'
  | 'didNotStart'
  | 'added'
  | 'suspects'
  | 'suspectsReplica'
  | 'trusts'
  | 'declares'
  | 'notElected'
  | 'standsNot'
  | 'master'
  | 'replica'
  | 'leader'
  | 'noReplica'
  | 'aborts'
  | 'pauses'
  | 'takesSlots'
  | 'stopsMigration'
  | 'clusterDown'
  | 'clusterUp'
  | 'noAnswer'
  | 'reset'
  | 'loaded'
  | 'writesRdb'
  | 'loadsRdb'
  | 'appliesWrites'
  | 'stale'
  | 'tilt'
  | 'forgets'
  | 'keyLost';

export interface SequenceTexts {
  readonly name: string;
  readonly empty: string;
  readonly computing: string;
  readonly earlier: string;
  readonly eachSlot: (slot: string) => string;
  readonly time: (seconds: string) => string;
  /**
   * The labels of the arrows. Each function gets the node that the message or event names, if there is one.
   */
  readonly arrows: Readonly<Record<LabelledMessageType<MessageMeaning>, (node: string) => string>>;
  readonly redirect: (reply: RedirectMeaning) => string;
  /** Puts Redis's own term, such as PFAIL, beside the plain words. */
  readonly withTerm: (text: string, term: string) => string;
  readonly events: Readonly<Record<SequenceEvent, (node: string) => string>>;
  /** Says that a node counts the reports of so many masters, and marks another node as FAIL. */
  readonly counted: (reports: {
    readonly node: string;
    readonly have: number;
    readonly masters: number;
  }) => string;
  readonly refusals: Readonly<Record<Extract<Note, { type: 'voteRefused' }>['why'], string>>;
  readonly waits: {
    readonly later: (length: string) => string;
    readonly unnoticed: (length: string, node: string) => string;
    readonly election: (length: string, node: string) => string;
  };
  readonly lanes: {
    /** The lane of all clients together, where there is no room for a lane each. */
    readonly allClients: string;
    readonly client: string;
    readonly workload: string;
    /** The connections of real programs. */
    readonly programs: string;
    /** The name of the workload's lane when a person's client has a lane, too. */
    readonly otherWorkload: string;
    readonly group: Readonly<Record<'masters' | 'sentinels' | 'nodes', (count: number) => string>>;
  };
  /** The diagram as text, for screen readers. */
  readonly spoken: {
    readonly message: (from: string, to: string, text: string) => string;
    readonly fates: Readonly<Record<'lost' | 'underWay', string>>;
    readonly late: (length: string) => string;
  };
}
