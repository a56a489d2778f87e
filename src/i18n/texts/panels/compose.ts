// The shape of a language's texts for what compose.yaml leaves out. They load with the export.

export interface ComposeTexts {
  /** The sentence above the list of what compose.yaml leaves out. Each other text is an item of that list. */
  readonly omitted: string;
  readonly keys: string;
  readonly workload: string;
  readonly application: string;
  readonly network: string;
  readonly speed: string;
  readonly zones: string;
  readonly chaos: string;
  readonly operation: string;
  readonly stopped: (names: readonly string[]) => string;
  readonly removed: (names: readonly string[]) => string;
  readonly settings: (names: readonly string[]) => string;
  readonly role: (name: string, master: string | null) => string;
}
