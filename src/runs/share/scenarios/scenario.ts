// What a scenario's row consists of, and the helpers with which rows are written. index.ts has the table.
import type { Config } from '../../../engine/config';
import type { Instant, TimedAction } from '../../../engine/record';
import type { StageViewName } from '../stageViewNames';

/** The topics of the catalogue. ../topics.ts has a row for each. */
export type TopicName =
  | 'failover'
  | 'loss'
  | 'slots'
  | 'load'
  | 'growth'
  | 'partition'
  | 'persistence'
  | 'replication'
  | 'resync'
  | 'sentinel'
  | 'splitBrain'
  | 'operations';

/** The run that a scenario opens. Published figures point at its instants, so it must not change after a release. */
export interface ScenarioWorld {
  /** The fields that differ from the engine's defaults. */
  readonly config: Readonly<Partial<Config>>;
  readonly seed: number;
  /** The scenario's script: the actions that happen by themselves. */
  readonly timeline: readonly TimedAction[];
  /** The instant (µs) to show first. */
  readonly from: number;
  /** The script upgrades servers from 7.0, so a chosen version is the target of that upgrade. */
  readonly isUpgrade?: true;
  /** The script begins an atomic migration, which each version does in its own way, and 7.0 not at all. */
  readonly isAtomic?: true;
}

/** Names an offer by its kind, and by the node or zone that it is for. */
export interface GuideStep {
  readonly kind:
    | 'kill'
    | 'restart'
    | 'promote'
    | 'repoint'
    | 'follow'
    | 'healAll'
    | 'upgrade'
    | 'faster'
    | 'larger'
    | 'scaleOut'
    | 'readReplicas';
  readonly who: string;
}

/** Says how the page leads a person through a scenario. */
export interface Guide {
  /** The offers to suggest, in order. A step is suggested only while the state of the run calls for it. */
  readonly steps: readonly GuideStep[];
  /** The scenario ends when the world has become this deployment. Without a goal, it ends after one press for each step. */
  readonly goal?: Config['deployment'];
  /** While nothing is broken, the page suggests the problem of the present deployment, and the next one as its remedy. */
  readonly suggestsGrowth?: true;
  /** The suggested kill stays as it is while a key is followed. Otherwise it gives way to the kill of that key's master. */
  readonly ignoresFollowedKey?: true;
  /** The steps kill a replica and then its master. In between, the page waits for another replica to migrate there. */
  readonly awaitsReplicaMigration?: true;
}

/** Everything about one scenario except its texts, which are in i18n/en/scenarios.ts and its translations. */
export interface Scenario {
  readonly topic: TopicName;
  /**
   * Makes this the scenario that the topic's card opens. Each topic has exactly one. The card shows the picture
   * on which its script and its guide end, so that picture must answer the topic's question.
   */
  readonly isMain?: true;
  /** The view of the playground and of the thumbnail. With null, the deployment decides. */
  readonly view: StageViewName | null;
  /** The view of a figure that names none. The default is the ring. It must not change after a release. */
  readonly figureView?: StageViewName;
  /** The view that the playground had up to release 1.0.0, if it differs. Runs that were stored then still open in it. */
  readonly formerView?: StageViewName;
  /** A phone has room for the key field or the Traffic slider. The slider gets it, unless this is set. */
  readonly prefersKeyField?: true;
  readonly guide: Guide;
  readonly world: ScenarioWorld;
}

export const at = (seconds: number): Instant => (seconds * 1_000_000) as Instant;

export const step = (kind: GuideStep['kind'], who = ''): GuideStep => ({ kind, who });

/** Returns the usual guide: kill a node or a zone, then bring it back. */
export const killAndRestart = (who: string): Guide => ({ steps: [step('kill', who), step('restart', who)] });

/** Returns a guide that ends while the node is still dead, since its return would hide what has happened. */
export const killOnly = (who: string): Guide => ({ steps: [step('kill', who)] });

/** The guide of a scenario that a person only watches, or explores freely. */
export const noSteps: Guide = { steps: [] };

/** Returns the scripted action that sends a command to a server, or through a client. */
export const commandAt = (seconds: number, id: string, ...argv: string[]): TimedAction => ({
  at: at(seconds),
  action: { type: 'command', id, argv },
});
