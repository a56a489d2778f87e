// The words that only Flow has. Boundary: types only.
import type { WriteState } from '../engine/survey/view';

export interface FlowTexts {
  readonly clients: string;
  /** Between two islands. */
  cut(oneWay: boolean): string;
  /** Above the strips: how many writes a tile stands for, and that a single server's first strip is its memory. */
  scale(writes: number): string;
  readonly inMemory: string;
  /** Below the tiles with a dot, the longest wording first. */
  readonly promoted: readonly string[];
  /** The accessible name of a strip. */
  strip(server: string, isDisk: boolean): string;
  /** What a click on a tile says. With `isOpen` there are more writes than that. */
  bundle(writes: number, initialKeys: number, isOpen: boolean): string;
  readonly states: Readonly<Record<WriteState, string>>;
  /** The state of a sentinel that gets its answers. */
  watches(master: string): string;
  /** The titles of boxes: a zone or host in which nothing runs, and the servers outside the cluster. */
  lostPlace(place: string): string;
  readonly outside: string;
  /** In lines, on an island whose master no client can reach. */
  readonly noClients: readonly string[];
  /** The label of the servers that share a row, and how many of them are drawn. */
  others(count: number, areMasters: boolean): string;
  shown(count: number): string;
}
