// What the server's work for a script counts against the limits of lua/limits.ts. Source: SPEC J7; measured.

/** In steps, unless they say bytes. */
export const costs = {
  command: 250,
  /** For each microsecond that a command takes in the simulation. */
  microsecond: 20,
  /** An argument, or an item of a reply. */
  item: 6,
  itemBytes: 64,
  /** A status or an error. */
  line: 40,
  /** Printing a number that is not a small integer. */
  fraction: 200,
} as const;

/** Tables within tables of an answer. Every reader of a reply descends on JavaScript's stack. */
export const deepestReply = 200;

/** J7. How fast a real server runs Lua. */
export const stepsPerMicrosecond = 200;
