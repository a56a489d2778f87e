// Everything that can be going on in a cluster, as data. The page says it in a short sentence, with a quieter line below it.
// Boundary: types only; panels/story finds out which one holds.
import type { CopyLoop, Range } from '../engine/survey/view';
import type { Away, Outage } from './outage';

/** The page's text. The headline begins with its subject and has at most about 45 characters. */
export interface Said {
  readonly headline: string;
  /** One or two short sentences: what it means, or what to look at. */
  readonly line: string;
}

export type { Away };

/** The keys that clients cannot read or write meanwhile: all, those of the masters in question, or none. */
export type Refused = 'all' | 'own' | 'none';

/** A cut that is in force. Each side lists its servers and sentinels; an empty side stands for a client. */
export interface CutLine {
  readonly type: 'cutLine';
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly oneWay: boolean;
  /** There are other cuts. */
  readonly more: boolean;
  /** Clients can read and write all keys. */
  readonly served: boolean;
  readonly atRisk: number;
}

/** The full copy from `master` to `node` starts again and again. */
export interface RepeatedCopy extends CopyLoop {
  readonly type: 'repeatedCopy';
  readonly node: string;
  readonly master: string;
}

/** What the last incident has cost. */
export interface Cost {
  /** µs without service, rounded as the counter rounds. */
  readonly unserved: number;
  /** Writes still fail, so `unserved` is not final. */
  readonly ongoing: boolean;
  /** Acknowledged writes that are certainly lost. */
  readonly lost: number;
  /** Acknowledged writes that may still be lost. */
  readonly atRisk: number;
  /** The counters show more, because they include earlier incidents. */
  readonly earlierOutage: boolean;
  readonly earlierLoss: boolean;
}

/** It still takes itself for a master, the others still hold it FAIL or down, or it waits before it serves. */
export type Returning = 'claims' | 'doubted' | 'waits';

export type Situation =
  /** Every slot is served and nothing has happened yet. `each` is the number of replicas of every master, if it is the same. */
  | {
      readonly type: 'quiet';
      readonly masters: number;
      readonly replicas: number;
      readonly each: number | null;
    }
  /** Servers without slots that are no cluster yet. */
  | { readonly type: 'unformed'; readonly nodes: number }
  /** These slots have no owner. */
  | {
      readonly type: 'unowned';
      readonly count: number;
      /** Their range, if they are one. */
      readonly range: Range | null;
      readonly refused: Refused;
    }
  /** Lossy or slow links lead to these replicas. */
  | { readonly type: 'lagging'; readonly replicas: readonly string[]; readonly masters: readonly string[] }
  /** A running replica has heard nothing from its master for a second or more. */
  | { readonly type: 'unfed'; readonly node: string; readonly master: string }
  | CutLine
  | Outage

  // A master is away, and the others have to agree on it.
  /** `timeout` is how long they wait, µs, if it is the same for all. */
  | {
      readonly type: 'unnoticed';
      readonly nodes: readonly string[];
      readonly away: Away;
      readonly timeout: number | null;
      readonly atRisk: number;
    }
  /** `reached`: clients can still reach it. */
  | {
      readonly type: 'suspected';
      readonly node: string;
      readonly have: number;
      readonly need: number;
      readonly reached: boolean;
      readonly atRisk: number;
    }
  | { readonly type: 'failed'; readonly nodes: readonly string[]; readonly candidate: string | null }
  | {
      readonly type: 'asksVotes';
      readonly nodes: readonly string[];
      readonly masters: readonly string[];
      readonly need: number;
      /** The nodes that have voted for the first replica, in order. */
      readonly yes: readonly string[];
      readonly refused: Refused;
    }

  // Five reasons why no promotion is coming (with the last one: not yet).
  | {
      readonly type: 'noQuorum';
      readonly nodes: readonly string[];
      readonly have: number;
      readonly need: number;
      readonly refused: Refused;
    }
  | { readonly type: 'noReplica'; readonly nodes: readonly string[]; readonly refused: Refused }
  /** `never`: it has not been connected since it started. */
  | {
      readonly type: 'dataTooOld';
      readonly node: string;
      readonly replica: string | null;
      readonly never: boolean;
    }
  | { readonly type: 'forbidden'; readonly node: string; readonly replica: string | null }
  | {
      readonly type: 'retry';
      readonly node: string;
      readonly replica: string | null;
      readonly have: number;
      readonly need: number;
    }

  // What came of it.
  /** `open`: some slots are not served yet. */
  | (Cost & { readonly type: 'promoted'; readonly nodes: readonly string[]; readonly open: boolean })
  /** It runs and can be reached again, but something is not settled yet. */
  | { readonly type: 'returning'; readonly node: string; readonly how: Returning }
  | (Cost & { readonly type: 'rejoined'; readonly node: string; readonly master: string })
  | (Cost & { readonly type: 'recovered' })

  // Actions of people.
  | {
      readonly type: 'manualFailover';
      readonly node: string;
      readonly master: string;
      readonly how: 'FAILOVER' | 'FORCE' | 'TAKEOVER';
    }
  /** A manual failover is done. */
  | (Cost & { readonly type: 'handedOver'; readonly node: string; readonly master: string })
  /** Slots move to another master. `from` and `to` are null if there are several. */
  | { readonly type: 'moving'; readonly from: string | null; readonly to: string | null }
  /** `slots` belonged to this node, which has forgotten the others; `heirs` are its replicas. */
  | {
      readonly type: 'reset';
      readonly node: string;
      readonly how: 'soft' | 'hard';
      readonly heirs: readonly string[];
    }
  /** A server was added and has no slots yet. `known`: the cluster has taken it in. */
  | { readonly type: 'newcomer'; readonly node: string; readonly known: boolean }
  /** `left` is the master that it followed before, if it changed by itself. */
  | {
      readonly type: 'follows';
      readonly node: string;
      readonly master: string;
      readonly left: string | null;
    }
  /** `learns`: the client remembers the new place of the key. */
  | {
      readonly type: 'redirected';
      readonly by: string;
      readonly to: string;
      readonly how: 'MOVED' | 'ASK';
      readonly learns: boolean;
    }

  // Smaller problems.
  | { readonly type: 'stale'; readonly node: string }
  | { readonly type: 'copying'; readonly node: string; readonly master: string }
  /** Replicas are away; `masters` go on without them, and `alone` without any replica. */
  | {
      readonly type: 'replicaAway';
      readonly nodes: readonly string[];
      readonly away: Away;
      readonly masters: readonly string[];
      readonly alone: boolean;
    }
  /** These masters refuse writes, because too few replicas keep up with them. */
  | { readonly type: 'refusing'; readonly nodes: readonly string[] }
  /** These nodes answer CLUSTERDOWN; `everywhere`: all running nodes do. */
  | {
      readonly type: 'clusterDown';
      readonly why: 'uncovered' | 'minority';
      readonly nodes: readonly string[];
      readonly everywhere: boolean;
    };

export type SituationOf<K extends Situation['type']> = Extract<Situation, { readonly type: K }>;
