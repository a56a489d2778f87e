// What the headline says of an action that is no typed command: a setting, a change of load, a job of
// redis-cli. Boundary: types only; story/facts/actions finds out what holds.
import type { HeadlineText } from './situation.ts';

/** The load that the background clients put on one master. */
export interface MasterDemand {
  readonly node: string;
  /** The share of all requests that go to it, 0…1. */
  readonly share: number;
  /** About how many requests it gets a second. */
  readonly requests: number;
  /** How many requests it can answer a second. */
  readonly capacity: number;
  readonly hasHotKey: boolean;
}

export interface MemoryUse {
  readonly node: string;
  /** The rounded percentage of `limit` that it uses. */
  readonly percent: number;
  /** Its maxmemory, in bytes. */
  readonly limit: number;
}

/** The processes that have accepted a setting. */
export interface SettingReach {
  readonly nodes: readonly string[];
  /** The number of servers, or of sentinels, in the world. */
  readonly total: number;
  readonly areSentinels: boolean;
}

/** The slots that a run of redis-cli --cluster has moved. */
export interface SlotTransfer {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly slotCount: number;
}

/** Why redis-cli --cluster has refused to do its work. The first three are about one node. */
export type JobRefusal =
  | 'notEmpty'
  | 'unreachable'
  | 'justJoined'
  | 'tooFewNodes'
  | 'unhealthy'
  | 'needsReplicas';

export interface ActionOutcomeTexts {
  /** The line below the headline of an action about which there is no more to say. */
  readonly allServed: string;
  readonly setting: {
    /** The headline for a setting that has a name in the Settings tab. */
    named(name: string, value: string): string;
    raw(pairs: readonly (readonly [parameter: string, value: string])[]): string;
    /**
     * Says which processes have the setting now. `parameters` is null if the headline already names the
     * parameters.
     */
    reach(of: SettingReach, parameters: string | null): string;
    refused(nodes: readonly string[]): string;
    /** Says that a CONFIG SET does not change redis.conf. */
    readonly unsaved: string;
    /** Says when sentinels learn of a replica-priority, and what they do with it. */
    readonly priority: string;
  };
  readonly load: {
    hotKey(key: string, on: MasterDemand): string;
    readonly evenKeys: string;
    readonly readsFrom: Readonly<Record<'master' | 'replica' | 'any', string>>;
    /** `node` is null if all servers have that speed. */
    speed(node: string | null, capacity: number): string;
    valueSize(bytes: number): string;
    demand(of: MasterDemand): string;
    /** `of` is null if no master has a memory limit. */
    memory(of: MemoryUse | null): string;
  };
  readonly job: {
    readonly running: string;
    joinsAsReplica(node: string, master: string): HeadlineText;
    moved(of: SlotTransfer): string;
    left(node: string): HeadlineText;
    /** Says which of the user's keys have moved. */
    ownKeys(keys: readonly string[]): string;
    readonly keysFollow: string;
    /** `skipped` are the masters without slots that the rebalance has left out. */
    balanced(skipped: readonly string[]): HeadlineText;
    finished(tool: string): HeadlineText;
    failed(tool: string): string;
    readonly refusals: Readonly<Record<JobRefusal, (tool: string, node: string) => string>>;
    /** The line below `justJoined`. */
    readonly newcomerWaits: string;
    readonly stopped: string;
    /**
     * Says that redis-cli --cluster is still running, or has failed. It is appended to the line below a
     * headline about something else.
     */
    readonly meanwhile: Readonly<Record<'failed' | 'tooEarly' | 'running', string>>;
  };
  replicated(replica: string, master: string): HeadlineText;
  upgraded(node: string, version: string): string;
  named(client: string, name: string): HeadlineText;
  /** `rate` is the number of faults a minute. */
  chaos(rate: number): HeadlineText;
}
