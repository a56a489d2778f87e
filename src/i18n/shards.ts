// The words that only Shards has. Boundary: types only. In each list, the longest wording comes first.

export interface ShardsTexts {
  /** On a piece of the bar. */
  readonly unserved: string;
  readonly noOwner: string;
  /** Beside the pin of a key. `hashed` is the part of its name that counts. The first two wordings name the hash function. */
  pin(hashed: string, slot: number, owner: string | null): readonly string[];
  /** Above the bar while it has no pin. */
  readonly bar: string;
  /** The two ends of an open slot. */
  takes(slot: number): readonly string[];
  gives(slot: number): readonly string[];
  /** The target of an atomic migration, before the switch. */
  readonly copies: readonly string[];
  /** After the keys that a server shows by name. */
  more(keys: number): readonly string[];
  /** For a screen reader. */
  holds(keys: readonly string[]): string;
  /** Below the name of a zone or host in which nothing runs. */
  readonly down: string;
  hidden(nodes: number): string;
}
