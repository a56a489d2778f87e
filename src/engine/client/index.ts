// What the rest of the engine uses of the clients: how to make one, and how it behaves.
export { clientBehaviour } from './behaviours';
export { createClient, follow } from './state';
export type { ClientOptions, ClientState, KnownNode } from './state';
