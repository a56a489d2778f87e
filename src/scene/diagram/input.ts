// The input from which every view draws its picture. It is close to a Frame, with the texts and the state of
// the page added by the panel that owns the stage.
// Source: LatestFrame in src/web/store. Boundary: types only; nothing here knows React, the store or a
// language.
import type { Theme } from '../../runs/urls/query.ts';
import type { StageTexts } from '../../i18n/texts/stage/stage.ts';
import type { Cut, DataView, Exchange, NodeView, Segment, RunInfo } from '../../story/state/run.ts';
import type { LostKey, OwnKey } from '../../worker/key/ownKeys.ts';
import type { ShortValue } from '../../worker/key/values.ts';
import type { FormattedClient } from '../../worker/messages/formatRequest.ts';
import type { Subject } from '../../story/subjects/subject.ts';
import type { Box } from './geometry.ts';

export type { VoteShortage } from '../../engine/survey/view.ts';
export type {
  Doubt,
  NodeMetrics,
  ArrowKind,
  StageTexts,
  ServerRoleLabel,
  StateKind,
  Status,
  Timer,
  WatchKind,
  WatchStatus,
} from '../../i18n/texts/stage/stage.ts';
export type {
  Cut,
  Exchange,
  FlightKind,
  Hop,
  NodeView,
  Range,
  Segment,
  SentinelView,
  ServerView,
} from '../../story/state/run.ts';

export interface StageInput {
  /** The current instant, in µs of virtual time. */
  readonly at: number;
  readonly playing: boolean;
  /** Whether the run follows `hashslot serve`. Such a run never waits for the picture. */
  readonly isLive?: boolean;
  /** Virtual seconds per wall second. */
  readonly speed: number;
  /** A counter that grows with every jump to another run or instant, so that earlier messages are dropped. */
  readonly generation: number;
  readonly deployment: Deployment;
  /** The names of all processes. Flights and metrics refer to them by index. */
  readonly processes: readonly string[];
  /**
   * All servers and sentinels, by index. The array stays the same object while nothing in it changes. The
   * stage reads it again only when it is a new object.
   */
  readonly nodes: readonly NodeView[];
  readonly ring: readonly Segment[];
  /**
   * The metrics of all processes, such as offset and lag, packed by process index. diagram/metrics.ts reads
   * them.
   */
  readonly metrics: Float64Array;
  /** The keys and writes to draw. Without this, the picture shows none. */
  readonly data?: DataView | null;
  /**
   * The messages on the wire, packed as numbers that diagram/flights.ts decodes. A message that is listed
   * again is not started twice.
   */
  readonly flights: Float64Array;
  /** The workload's latest requests: see worker/frames/packedRequests.ts. */
  readonly requests?: Float64Array;
  readonly exchanges: readonly Exchange[];
  readonly clientDetails?: readonly FormattedClient[];
  readonly cuts: readonly Cut[];
  /** What the headline is about. It stays the same object while it does not change. */
  readonly subject?: Subject;
  readonly selection: string | null;
  /** The processes to highlight: those of the note that a person is reading. */
  readonly highlight: readonly string[];
  /** The nodes on which processes disagree; empty unless a panel shows it. */
  readonly disputed: readonly string[];
  /** A hypothetical loss of servers to show. Its text is drawn in place of the clients. */
  readonly whatIf?: WhatIf | null;
  /** Whether to hide the nodes' conditions, because a student is to find the fault. */
  readonly hidesConditions?: boolean;
  /** The maximum radius of the ring, px. It keeps the rings of two compared worlds the same size. */
  readonly largestRing?: number;
  /** The least number of keys for a square in Shards, or of writes for a tile in Flow. It gives two compared worlds one scale. */
  readonly leastScale?: number;
  /** Whether this is a side of a comparison, whose result counts the failures of many runs instead. */
  readonly isCompared?: boolean;
  /** The bounds of the suggested action's button on the stage, so that replies are placed elsewhere. */
  readonly covered?: Box | null;
  /** The processes that a figure is about. Flow draws no others, and the ring dims the others. */
  readonly only?: readonly string[] | null;
  /**
   * Whether the Ring view draws the cluster bus links between the nodes, whatever the headline is about. With
   * `masters`, it draws only those between two masters.
   */
  readonly hasMesh?: boolean | 'masters';
  /**
   * Whether the Shards view marks the keys that would move if keys were sharded by their hash modulo the
   * number of masters.
   */
  readonly showsModulo?: boolean;
  /** Whether this is a small figure that stands between paragraphs of text. */
  readonly isBare?: boolean;
  /** Whether this is a figure of a single instant, which needs no room for what comes later. */
  readonly isStill?: boolean;
  /** Whether this is a figure whose run never has a key. Its labels then show no key counts. */
  readonly isKeyless?: boolean;
  /** The followed key. */
  readonly key?: StageKey | null;
  /** The keys of the command that is being typed in the key field, as bytes. */
  readonly draftKeys?: readonly string[];
  /** Whether the page has a key field and a "+" for this stage, so that a person can add keys and servers. */
  readonly hasField?: boolean;
  /**
   * Whether this is the playground's stage, whose controls all lie outside the picture. In a figure, the "+"
   * button is in a corner of the stage.
   */
  readonly isPlayground?: boolean;
  readonly pickedTile?: PickedTile | null;
  /** Whether to show a redirect's raw reply, because the user has clicked the reply's label (pill). */
  readonly showsRawReply?: boolean;
  readonly settings: StageSettings;
  readonly texts: StageTexts;
}

/** The tile (a rectangle for writes) that the user has clicked in Flow, as it was at that moment. */
export interface PickedTile {
  readonly strip: string;
  readonly key: string;
  readonly told: readonly string[];
  readonly box: Box;
}

export interface FollowedKeyChip {
  readonly node: string;
  /**
   * The alternative texts of the chip, the box with the followed key's value at this server, the longest
   * first.
   */
  readonly wordings: readonly string[];
  /** The text of the key's value alone, without the key's name. */
  readonly value?: string;
  /** The text of the key's time to live, if it has one. */
  readonly ttl?: string;
  /** Whether this copy differs from the one on the key's master. */
  readonly differs: boolean;
  /** Whether the server lacks the key. */
  readonly isEmpty: boolean;
  readonly spoken: string;
}

export interface StageKey {
  /** The key's name, as bytes. */
  readonly name?: string;
  /** The names of all followed keys, if there are several. */
  readonly names?: readonly string[];
  /** The followed key's hash slot, which the picture marks. Null outside a cluster. */
  readonly slot: number | null;
  readonly master: string | null;
  readonly chips: readonly FollowedKeyChip[];
  /** The keys that the user wrote last and that still exist, each with its master. */
  readonly kept?: readonly OwnKey[];
  /** The keys among those that the user wrote last whose last write was lost, each with its master. */
  readonly lost?: readonly LostKey[];
  /** What the user's last write had stored, if it is lost: for the followed key, and for keys that survive. */
  readonly lostValues?: readonly {
    readonly key: string;
    readonly value: ShortValue;
    /** Whether the key was written again, so that a later write of it may be lost too. */
    readonly isRewritten: boolean;
  }[];
}

export interface WhatIf {
  /** The servers and sentinels that are marked as lost. */
  readonly names: readonly string[];
  /** The first line of text in the middle of the stage, such as "what if". */
  readonly title: string;
  /** The second line of that text, which names the loss, such as "zone a is lost". */
  readonly line: string;
  /**
   * The labels that replace "dead" (`silent`) and "cut" (`unlinked`) for a pasted deployment, whose causes
   * are unknown.
   */
  readonly symptoms?: { readonly silent: string; readonly unlinked: string };
  /** The pasted replicas whose master is unknown. The run has them as masters without slots. */
  readonly masterless?: readonly string[];
}

/**
 * The kind of deployment. Only a cluster has slots and a cluster bus. In other deployments, only sentinels
 * use the track, the circle around the ring on which messages travel.
 */
export type Deployment = RunInfo['config']['deployment'];

/**
 * The theme of the stage. `slide` keeps the page's colours, and has text large enough for the back of a room.
 */
export type StageTheme = Theme | 'slide';

interface StageSettings {
  readonly heartbeats: boolean;
  readonly reducedMotion: boolean;
  /**
   * The theme, which decides the font sizes: a projector needs larger ones. Colours follow the page's
   * [data-theme].
   */
  readonly theme: StageTheme;
}
