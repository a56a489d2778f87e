// The traits of failure detection and elections. Boundary: values only; a rule reads them where it is.

export const electionTraits = {} as const;
