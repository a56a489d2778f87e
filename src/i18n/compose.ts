// The shape of a language's texts for what compose.yaml leaves out. They load with the export.

/** Something on the screen that the real servers of compose.yaml will not have. */
export type Omission =
  | { readonly type: 'keys' | 'workload' | 'network' | 'speed' | 'zones' | 'chaos' | 'operation' }
  /** `names` are those of processes, of removed servers, or of settings. */
  | { readonly type: 'stopped' | 'removed' | 'settings'; readonly names: readonly string[] }
  /** The server's role is out of date, so it gets another one. `master` is null if it copies no server. */
  | { readonly type: 'role'; readonly name: string; readonly master: string | null };

export interface ComposeTexts {
  /** The sentence above the list of omissions. */
  readonly omitted: string;
  readonly omission: (omission: Omission) => string;
}
