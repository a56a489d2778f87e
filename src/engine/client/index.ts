// What the rest of the engine uses of the clients: how to make one, and how each kind behaves.
export { clusterClient, plainClient, workloadClient } from './behaviours';
export { createClient, follow } from './state';
export type { ClientOptions, ClientState, KnownNode } from './state';
