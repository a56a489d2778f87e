// What is known of a run at one instant: the input of sentences, offers and the diagram. Pure.
import type { Config } from '../../engine/config';
import type { Note } from '../../engine/record';
import type { Cut, NodeView, Outlook, Segment, ServerView, Strain } from '../../engine/survey/view';
import type { Strip } from '../../worker/protocol';

export type { Note, NoteType } from '../../engine/record';
export type {
  Blocker,
  OutageCause,
  ServerCondition,
  Cut,
  DataView,
  DataWanted,
  NodeView,
  Outlook,
  PlacedKey,
  Places,
  Range,
  Segment,
  SentinelView,
  ServerView,
  Tile,
  TileRow,
  TilesView,
  TilesWanted,
  Totals,
  WriteState,
} from '../../engine/survey/view';
export type { FlightKind } from '../../worker/protocol';
export type { Exchange, Hop } from '../../worker/messages/wording';

export interface RunInfo {
  /** Counts the runs opened on this page, from 1. */
  readonly number: number;
  /** The preset's name, or null when the configuration came from elsewhere. */
  readonly preset: string | null;
  /** Instants of the actions that only bring about a pasted state. */
  readonly setUp?: readonly number[];
  readonly config: Config;
  readonly seed: number;
  /** Names in the order of the process indexes that flights and figures use. */
  readonly processes: readonly string[];
}

export interface RunView {
  /**
   * Servers and sentinels, in the order of their indexes. One that did not change keeps its object. `offset`, `lag` and `keys`
   * change all the time: see Latest.metrics.
   */
  readonly nodes: readonly NodeView[];
  readonly ring: readonly Segment[];
  readonly outlook: readonly Outlook[];
  readonly cuts: readonly Cut[];
  /** The notes that the page shows, the newest last; at most `MAX_NOTES`. */
  readonly notes: readonly Note[];
  readonly strip: Strip;
}

export const isUp = ({ process }: NodeView): boolean => process === 'up';
export const namesOf = (nodes: readonly NodeView[]): readonly string[] => nodes.map(({ name }) => name);

/** Clients can write every key. */
export const isAllWritable = ({ ring }: Pick<RunView, 'ring'>): boolean => ring.every(({ served }) => served);
/** Clients can read and write every key. */
export const isAllServed = ({ ring }: Pick<RunView, 'ring'>): boolean =>
  ring.every(({ blocker, readBlocker }) => !blocker && !readBlocker);

/** The workload has a pool of connections, so an overloaded server stays in service. */
export const hasPool = (config: RunInfo['config'] | null | undefined): boolean =>
  (config?.connections ?? 0) > 0;

/** Values are padded, and a server has a memory limit. */
export const isAboutMemory = (config: RunInfo['config'], servers: readonly ServerView[]): boolean =>
  config['value-size'] > 0 && servers.some(({ maxmemory }) => maxmemory > 0);

export const strainOn = (node: ServerView, kind: Strain['kind']): Strain | undefined =>
  isUp(node) ? node.strains?.find((strain) => strain.kind === kind && strain.to === null) : undefined;
