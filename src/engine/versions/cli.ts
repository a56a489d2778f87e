// The traits of the programs in a terminal: the client, its --cluster, and a server's start. Boundary: values only; a rule reads them where it is.
import { row } from './names';

export const cliTraits = {
  /** How the names of the programs begin: valkey-server, valkey-cli. */
  programPrefix: row('redis', 'redis', 'valkey'),
} as const;
