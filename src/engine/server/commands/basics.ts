// The commands that the engine's core has: what simulated clients and replicas send, and plain strings.
// Boundary: catalogue.ts has all other families.
import { valueCommands } from './values.ts';
import { stringCommands } from './strings.ts';
import { counterCommands } from './counters.ts';
import { keyCommands } from './keys.ts';
import { expireCommands } from './expire.ts';
import { databaseCommands } from './databases.ts';
import { connectionCommands } from './connection.ts';
import { transactionCommands } from '../clients/transaction.ts';
import { passwordCommands } from '../clients/password.ts';
import { replicationCommands } from './replication.ts';
import { copyCommands } from './copies.ts';
import type { ServerCommand } from './table.ts';

export const basicCommands: readonly ServerCommand[] = [
  ...valueCommands,
  ...stringCommands,
  ...counterCommands,
  ...keyCommands,
  ...expireCommands,
  ...databaseCommands,
  ...connectionCommands,
  ...transactionCommands,
  ...passwordCommands,
  ...replicationCommands,
  ...copyCommands,
];
