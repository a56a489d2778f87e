// The shape of a language's texts for growing and shrinking on the stage: drags, their refusals, and their progress.
// Boundary: types only. offers/gestures/gestures.ts chooses among them.

export interface GestureRefusal {
  readonly why:
    | 'busy' // redis-cli --cluster is at work
    | 'stopped' // `node` is dead or frozen
    | 'openSlot' // at `node`
    | 'migrating' // `node` takes part in an atomic migration
    | 'needsReplicas' // `node` has fewer than min-replicas-to-write
    | 'unsettled' // any other trouble in the cluster
    | 'noTarget'
    | 'notEmpty' // slots are dropped elsewhere than on a master without any
    | 'outside' // `node` knows no other node
    // `node` is dropped on `other`.
    | 'sentinel'
    | 'already'
    | 'replica'
    | 'noSlots'
    | 'circle'
    | 'cut'
    | 'unready';
  readonly node: string;
  readonly other: string;
}

export interface GestureTexts {
  readonly add: string;
  /** The accessible name of the slider between two masters' slots. */
  readonly boundary: (before: string, after: string) => string;
  /** The value text of the slider between two masters' slots while it is at rest: "at slot 5461". */
  readonly boundaryAt: (slot: number) => string;
  readonly keys: string;
  readonly preview: (count: number, from: string, to: string) => string;
  readonly takesAll: (from: string) => string;
  readonly leavesBare: (master: string) => string;
  /** The name of the group of suggestions below the story. */
  readonly nextSteps: string;
  readonly cancelled: string;
  readonly refusals: Readonly<Record<GestureRefusal['why'], (node: string, other: string) => string>>;
  readonly undoing: Readonly<Record<'will' | 'may', string>>;
  /** The name of the box that shows the progress. */
  readonly progress: string;
  readonly reading: string;
  readonly running: (slots: number, total: number, keys: number) => string;
  /** The progress text of make-cluster, until slots move. */
  readonly converting: string;
  readonly slow: string;
  readonly timeLeft: (seconds: number) => string;
  readonly ended: Readonly<Record<'done' | 'stopped' | 'failed', (slots: number, keys: number) => string>>;
  /** Says that the client of an atomic move was stopped. The servers go on without it. */
  readonly unwatched: (slots: number, keys: number) => string;
  readonly goesOn: string;
  readonly wentDown: Readonly<Record<'source' | 'target', (node: string) => string>>;
  /**
   * Says that the target cannot read the keys. `own` is the name of its version, and `other` that of the
   * source's.
   */
  readonly cannotRead: (target: string, own: string, other: string) => string;
  /** The button that goes on with an interrupted move. */
  readonly finish: (slots: number, to: string) => string;
  readonly finishRebalance: string;
  /** The suggestion after an interrupted job that has left a slot open. */
  readonly repairAndFinish: string;
  readonly commandFailed: string;
  readonly leftOpen: (slot: number, nodes: readonly string[]) => string;
  /** Says that the run is paused before the command has done anything. */
  readonly paused: string;
  readonly stop: string;
  readonly commands: string;
  readonly byHand: (slot: number) => string;
  /** The comment after a MIGRATE whose keys are not all shown. */
  readonly moreKeys: (count: number) => string;
  readonly replica: Readonly<
    Record<'sent' | 'linked' | 'unlinked', (node: string, master: string) => string>
  >;
  /** Says that a replica has another master than `wanted`: the command was refused, or has been undone. */
  readonly elsewhere: (node: string, wanted: string, master: string) => string;
  readonly copying: (node: string, master: string, percent: number) => string;
}
