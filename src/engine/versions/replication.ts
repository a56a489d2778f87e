// The traits of replication, persistence and Sentinel. Boundary: values only; a rule reads them where it is.

export const replicationTraits = {} as const;
