// The ranges of a client's settings. Boundary: no imports, so that the tables of settings and actions may use them.

/** C74. Where a client sends its reads. */
export const readSources = ['master', 'replica', 'any'] as const;
export type ReadFrom = (typeof readSources)[number];

/** C90. In the pool of one server. */
export const MAX_CONNECTIONS = 100;
