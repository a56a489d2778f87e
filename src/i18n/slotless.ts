// Texts for worlds without slots: the sentence, labels on the stage, the chooser and its forms, manual commands.
// Boundary: types only.
import type { Config } from '../engine/config';
import type { PresetName } from './labels';
import type { Away, Cost, CutLine, RepeatedCopy, Said } from './situation';
import type { StageTexts } from './stage';

export type Deployment = Config['deployment'];
export const deployments: readonly Deployment[] = ['standalone', 'replication', 'sentinel', 'cluster'];

/** Everything that can be going on in a world without slots. */
export type SlotlessSituation =
  /** `keeps` is what a crash would leave on its disk; null if people have changed that since. */
  | { readonly type: 'alone'; readonly node: string; readonly keeps: Keeps | null }
  | { readonly type: 'copied'; readonly node: string; readonly replicas: number; readonly chained: number }
  /** So many sentinels must agree before a replica takes over. */
  | {
      readonly type: 'watched';
      readonly node: string;
      readonly sentinels: number;
      readonly need: number;
    }
  /** It does not serve. A person restarts it, a person promotes a replica, or the sentinels replace it. */
  | {
      readonly type: 'silent';
      readonly node: string;
      readonly away: Away;
      readonly hope: 'restart' | 'hand' | 'sentinels';
      /** How long sentinels wait, µs, if it is the same for all. */
      readonly timeout: number | null;
      readonly atRisk: number;
    }
  | { readonly type: 'starting'; readonly node: string }
  /** It is back as a master, and the sentinels will make it follow the one that replaced it. */
  | { readonly type: 'returning'; readonly node: string; readonly master: string }
  | (Cost & {
      readonly type: 'back';
      readonly node: string;
      readonly from: 'rdb' | 'aof' | null;
      readonly keys: number;
    })
  /** `seen`: a client has just read an old value there. */
  | { readonly type: 'stale'; readonly nodes: readonly string[]; readonly seen: boolean }
  | { readonly type: 'copying'; readonly node: string; readonly master: string }
  /** `master` goes on; `alone`: without any replica. */
  | {
      readonly type: 'replicaAway';
      readonly nodes: readonly string[];
      readonly away: Away;
      readonly master: string;
      readonly alone: boolean;
      /** Replicas that copy one of these, directly or through another. */
      readonly behind: readonly string[];
    }
  | { readonly type: 'refusing'; readonly nodes: readonly string[] }
  /** `refusing` are those among them that refuse writes. */
  | {
      readonly type: 'twoMasters';
      readonly nodes: readonly string[];
      readonly refusing: readonly string[];
      readonly atRisk: number;
    }
  /** `others` still copy another master. */
  | (Cost & { readonly type: 'byHand'; readonly node: string; readonly others: readonly string[] })
  | { readonly type: 'sdown'; readonly node: string; readonly have: number; readonly need: number }
  | { readonly type: 'odown'; readonly node: string }
  /** Too few sentinels run to agree on a failover, or to elect a leader: `have` of `need`. */
  | { readonly type: 'tooFew'; readonly node: string; readonly have: number; readonly need: number }
  | { readonly type: 'noReplica'; readonly node: string }
  /** `sentinel` asks for votes, to lead the failover of `node`. */
  | {
      readonly type: 'leader';
      readonly node: string;
      readonly sentinel: string;
      readonly have: number;
      readonly need: number;
    }
  /** `state` is Redis's name for the step. */
  | {
      readonly type: 'leads';
      readonly sentinel: string;
      readonly state: string;
      readonly promoted: string | null;
    }
  | (Cost & { readonly type: 'switched'; readonly node: string })
  | {
      readonly type: 'sentinelAway';
      readonly node: string;
      readonly away: Away;
      readonly have: number;
      readonly need: number;
    }
  | { readonly type: 'tilt'; readonly sentinel: string }
  | (Cost & { readonly type: 'follows'; readonly node: string; readonly master: string })
  | CutLine
  | RepeatedCopy
  | (Cost & { readonly type: 'well' });

/** What a crash leaves: nothing, a snapshot, or an append-only file with all writes or with all but the last second or so. */
export type Keeps = 'nothing' | 'rdb' | 'aof' | 'aofAlways';

type SlotlessSituationOf<K extends SlotlessSituation['type']> = Extract<
  SlotlessSituation,
  { readonly type: K }
>;
export type SlotlessSituationTexts = {
  readonly [K in SlotlessSituation['type']]: (situation: SlotlessSituationOf<K>) => Said;
};

/** The names of the form's fields. */
export type FormField =
  | 'masters'
  | 'replicas'
  | 'sentinels'
  | 'quorum'
  | 'zones'
  | 'persistence'
  | 'cluster-node-timeout'
  | 'down-after-milliseconds'
  | 'failover-timeout'
  | 'latency'
  | 'rate'
  | 'keys'
  | 'reads'
  | 'distribution'
  | 'loss'
  | 'duplicate'
  | 'maxmemory'
  | 'command-time';

export interface SlotlessLabels {
  /** Title of the chooser. */
  readonly worlds: string;
  readonly deployment: string;
  /** The name of each, and in one line what it survives. */
  readonly deployments: Readonly<Record<Deployment, { readonly name: string; readonly survives: string }>>;
  /** The accessible name of the button; `name` is the present world. */
  readonly choose: (name: string) => string;
  readonly keeps: string;
  readonly presets: string;
  /** What each tool is for. */
  readonly tools: Readonly<
    Record<'terminal' | 'network' | 'slots' | 'writes' | 'figures' | 'compare', string>
  >;
  readonly purposes: Readonly<Record<PresetName, string>>;
  readonly own: string;
  readonly fields: Readonly<Record<FormField, string>>;
  readonly persistence: Readonly<Record<'nothing' | 'rdb' | 'aof', string>>;
  readonly distributions: Readonly<Record<'uniform' | 'zipf' | 'hot' | 'tagged', string>>;
  readonly start: string;
  /** redis-cli's message for a cluster with fewer than three masters. */
  readonly threeMasters: string;
  readonly verdicts: string;
  readonly vote: string;
  readonly epoch: string;
  readonly votedFor: (name: string, epoch: number) => string;
  readonly failover: string;
  readonly watches: string;
  readonly knows: string;
  readonly known: (replicas: number, sentinels: number) => string;
  readonly none: string;
  readonly memory: string;
  readonly zone: string;
  /** The commands that were sent, and their answers. */
  readonly said: {
    readonly title: string;
    /** The button that interrupts redis-cli --cluster. */
    readonly interrupt: string;
    readonly copy: string;
    readonly copied: string;
    readonly notCopied: string;
    readonly ended: (ok: boolean) => string;
    readonly older: (hidden: number) => string;
  };
  readonly memoryOf: (copies: number) => string;
}

export interface SlotlessTexts {
  readonly stage: StageTexts;
  readonly situations: SlotlessSituationTexts;
  readonly labels: SlotlessLabels;
}
