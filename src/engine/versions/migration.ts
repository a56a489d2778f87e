// The traits of atomic slot migration. Boundary: values only; a rule reads them where it is.

export const migrationTraits = {} as const;
