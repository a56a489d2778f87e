// What a scenario's row consists of, and the helpers with which rows are written. index.ts has the table.
import type { Config } from '../../engine/config.ts';
import type { Instant, TimedAction } from '../../engine/record.ts';
import type { StageViewName } from '../urls/stageViewNames.ts';

/** The topics under which scenarios are listed. topics.ts has a row for each. */
export type TopicName =
  | 'failover'
  | 'cache'
  | 'app'
  | 'loss'
  | 'slots'
  | 'load'
  | 'growth'
  | 'partition'
  | 'persistence'
  | 'replication'
  | 'sentinel'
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
  /**
   * Set if `timeline` upgrades servers from 7.0. A version that the user chooses is then the target of the
   * upgrade.
   */
  readonly isUpgrade?: true;
  /**
   * Set if `timeline` begins an atomic slot migration. Each version starts one in its own way, and 7.0 has
   * none.
   */
  readonly isAtomic?: true;
}

/**
 * One action that a guide suggests: the kind of offer, such as `kill`, and the node or zone that it is for.
 */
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
    | 'readReplicas'
    | 'lessTraffic'
    | 'followMaster'
    | 'loseReplies';
  readonly who: string;
}

/** Says how the page leads a person through a scenario. */
export interface Guide {
  /** The offers to suggest, in order. A step is suggested only while the state of the run calls for it. */
  readonly steps: readonly GuideStep[];
  /**
   * The deployment that the world must become for the scenario to end. Without a goal, the scenario ends
   * after one button press for each step.
   */
  readonly goal?: Config['deployment'];
  /**
   * If set, and nothing is broken, the page suggests an action that shows the current deployment's weakness,
   * and then the next kind of deployment as the remedy.
   */
  readonly suggestsGrowth?: true;
  /**
   * If set, the guide's own kill is suggested even while a key is followed. Otherwise the page suggests
   * killing that key's master.
   */
  readonly ignoresFollowedKey?: true;
  /** Set if the step kills a replica. The page then suggests nothing until another one has migrated to its master. */
  readonly awaitsReplicaMigration?: true;
  /** The name of the scenario that continues this one's story. It is suggested after the last step. */
  readonly next?: string;
}

/** Everything about one scenario except its texts, which are in i18n/en/scenarios.ts and its translations. */
export interface Scenario {
  readonly topic: TopicName;
  /**
   * Makes this the scenario that the topic's card opens. Each topic has exactly one. The card shows the
   * scenario's final picture, after its scripted and suggested actions, so that picture must answer the
   * topic's question.
   */
  readonly isMain?: true;
  /** Makes the card show the picture before the guide's last step, whose remedy would hide the answer. */
  readonly showsProblemOnCard?: true;
  /** The view of the playground and of the thumbnail. With null, the deployment decides. */
  readonly view: StageViewName | null;
  /** The view of a figure that names none. The default is the ring. It must not change after a release. */
  readonly figureView?: StageViewName;
  /** The view that the playground had up to release 1.0.0, if it differs. Runs that were stored then still open in it. */
  readonly formerView?: StageViewName;
  /** If set, a phone shows the key field instead of the Traffic slider. It has room for only one of them. */
  readonly prefersKeyField?: true;
  readonly guide: Guide;
  readonly world: ScenarioWorld;
}

export const at = (seconds: number): Instant => (seconds * 1_000_000) as Instant;

export const step = (kind: GuideStep['kind'], who = ''): GuideStep => ({ kind, who });

/** Returns a guide that kills a node or a zone, and then restarts it. */
export const killAndRestart = (who: string): Guide => ({ steps: [step('kill', who), step('restart', who)] });

/**
 * Returns a guide that only kills a node. It suggests no restart, since that would hide what has happened.
 */
export const killOnly = (who: string): Guide => ({ steps: [step('kill', who)] });

/** The guide of a scenario that a person only watches, or explores freely. */
export const noSteps: Guide = { steps: [] };

/** Returns the scripted action that sends a command to a server, or through a client. */
export const commandAt = (seconds: number, id: string, ...argv: string[]): TimedAction => ({
  at: at(seconds),
  action: { type: 'command', id, argv },
});
