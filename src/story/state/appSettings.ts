// The settings of the application and of its client, by their names in the action `workload`.

export const appSettings = [
  'clientTimeout',
  'clientRetry',
  'clientDiscovery',
  'cacheTtl',
  'databaseRate',
  'databaseTimeout',
] as const;
