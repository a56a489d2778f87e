// The commands that the engine's core has: what simulated clients and replicas send, and plain strings.
// Boundary: catalogue.ts has all other families.
import { valueCommands } from './values';
import { stringCommands } from './strings';
import { counterCommands } from './counters';
import { keyCommands } from './keys';
import { expireCommands } from './expire';
import { databaseCommands } from './databases';
import { connectionCommands } from './connection';
import { transactionCommands } from '../clients/transaction';
import { publishCommands, pubsubCommands } from '../clients/pubsubCommands';
import { passwordCommands } from '../clients/password';
import { replicationCommands } from './replication';
import { copyCommands } from './copies';
import type { ServerCommand } from './table';

export const basicCommands: readonly ServerCommand[] = [
  ...valueCommands,
  ...stringCommands,
  ...counterCommands,
  ...keyCommands,
  ...expireCommands,
  ...databaseCommands,
  ...connectionCommands,
  ...transactionCommands,
  ...publishCommands,
  ...pubsubCommands,
  ...passwordCommands,
  ...replicationCommands,
  ...copyCommands,
];
