// The input of the picture: close to a Frame, merged by the panel that owns the stage, with all its words.
// Source: Latest in src/web/store. Boundary: types only; nothing here knows React, the store or a language.
import type { Theme } from '../../runs/share/query';
import type { StageTexts } from '../../i18n/stage';
import type { Cut, DataView, Exchange, NodeView, Segment, RunInfo } from '../../story/state/run';
import type { LostKey, OwnKey } from '../../worker/key/ownKeys';
import type { ShownClient } from '../../worker/messages/wording';
import type { Subject } from '../../story/headline/subject';
import type { Box } from './geometry';

export type {
  Doubt,
  NodeMetrics,
  ArrowKind,
  StageTexts,
  Standing,
  StateKind,
  Status,
  Timer,
  WatchKind,
  WatchStatus,
} from '../../i18n/stage';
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
} from '../../story/state/run';

export interface StageInput {
  /** µs of virtual time. */
  readonly at: number;
  readonly playing: boolean;
  /** The run keeps up with `hashslot serve`, so it never waits for the picture. */
  readonly isLive?: boolean;
  /** Virtual seconds per wall second. */
  readonly speed: number;
  /** The director holds the picture at this note's number, or 0. */
  readonly holding: number;
  /** Grows with every jump to another run or another instant, so that messages of before are dropped. */
  readonly generation: number;
  readonly deployment: Deployment;
  /** Names of all processes; flights and figures use their indexes. */
  readonly processes: readonly string[];
  /** All servers and sentinels, by index. The same array while nothing in it changed: only a new one is read again. */
  readonly nodes: readonly NodeView[];
  readonly ring: readonly Segment[];
  /** Offset and lag by process index (see Latest.metrics). */
  readonly metrics: Float64Array;
  /** Without it, the picture shows no keys and no writes. */
  readonly data?: DataView | null;
  /** Messages on the wire (see Latest.flights). A message that comes again is recognised. */
  readonly flights: Float64Array;
  /** The workload's latest requests: see worker/frames/requests.ts. */
  readonly requests?: Float64Array;
  readonly exchanges: readonly Exchange[];
  readonly clientDetails?: readonly ShownClient[];
  readonly cuts: readonly Cut[];
  /** What the headline is about. The same object while it does not change. */
  readonly subject?: Subject;
  readonly selection: string | null;
  /** The processes of the note that a person is reading. */
  readonly highlight: readonly string[];
  /** The nodes on which processes disagree; empty unless a panel shows it. */
  readonly disputed: readonly string[];
  /** A loss that is only thought of. The client gives way to it. */
  readonly whatIf?: WhatIf | null;
  /** A student is to find the fault, so no node has a sign for its condition. */
  readonly hidesConditions?: boolean;
  /** The ring's radius is at most this, px: that of a compared world. */
  readonly largestRing?: number;
  /** A button of the page lies here. */
  readonly covered?: Box | null;
  /** A figure is about these processes. Flow draws no others, and the ring dims them. */
  readonly only?: readonly string[] | null;
  /** The ring draws who knows whom, whatever the subject is. */
  readonly hasMesh?: boolean;
  /** Shards marks the keys that sharding by a modulo would move. */
  readonly showsModulo?: boolean;
  /** A small figure between paragraphs. */
  readonly isBare?: boolean;
  /** The followed key. */
  readonly key?: StageKey | null;
  /** The keys of what is being typed in the key field, as bytes. */
  readonly draftKeys?: readonly string[];
  /** The page's key field covers a corner of the stage. */
  readonly hasField?: boolean;
  /** The box of the page's view switch. The ring keeps it free even while the switch is hidden, so that no label jumps. */
  readonly viewSwitch?: Box;
  readonly pickedTile?: PickedTile | null;
  /** The pill of a redirect has been clicked. */
  readonly showsRawReply?: boolean;
  readonly settings: StageSettings;
  readonly texts: StageTexts;
}

/** A tile of Flow as it was when it was clicked. */
export interface PickedTile {
  readonly strip: string;
  readonly key: string;
  readonly told: readonly string[];
  readonly box: Box;
}

export interface Chip {
  readonly node: string;
  /** The longest first. */
  readonly wordings: readonly string[];
  /** By itself. Absent if it has a TTL to show, too. */
  readonly value?: string;
  /** It is not as on the key's master. */
  readonly differs: boolean;
  /** The server has no such key. */
  readonly isEmpty: boolean;
  readonly spoken: string;
}

export interface StageKey {
  /** As bytes. */
  readonly name?: string;
  /** If several keys are followed: all of them. */
  readonly names?: readonly string[];
  /** The slot to mark on the ring. */
  readonly slot: number | null;
  readonly master: string | null;
  readonly chips: readonly Chip[];
  /** Of the person's last keys. */
  readonly kept?: readonly OwnKey[];
  readonly lost?: readonly LostKey[];
}

export interface WhatIf {
  /** The servers and sentinels that are marked as lost. */
  readonly names: readonly string[];
  /** The two lines in the middle: "what if", "zone a is lost". */
  readonly title: string;
  readonly line: string;
  /** The words in place of "dead" and "cut". */
  readonly symptoms?: { readonly silent: string; readonly unlinked: string };
}

/** Only a cluster has slots and a bus. Besides it, only sentinels talk over the track. */
export type Deployment = RunInfo['config']['deployment'];

/** `slide` keeps the page's colours, and has letters for the back row. */
export type StageTheme = Theme | 'slide';

interface StageSettings {
  readonly heartbeats: boolean;
  readonly reducedMotion: boolean;
  /** Colours follow the page's [data-theme]. The projector also needs more room for its letters. */
  readonly theme: StageTheme;
}
