// The words on a client's card and on its streams. Boundary: types only.
export interface ClientTexts {
  /** The label of the only client, if it has no name. */
  readonly unnamed: string;
  /** The label of the workload's box while it has a job. */
  readonly app: string;
  /** The label of a terminal's client program. */
  readonly cli: string;
  from(reply: string, server: string): string;
  gets(message: string): string;
  /** What the padlock on a card means, for a screen reader. */
  readonly holdsLock: string;
  /** The caption of a lost write that took a lock, while its client still counts on the lock. */
  lostLock(client: string): string;
  readonly table: string;
  /** The label of a range in the client's slot table that names the wrong server. */
  stale(server: string): string;
  readonly streams: Readonly<Record<'reads' | 'writes' | 'both', string>>;
}
