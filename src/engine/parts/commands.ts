// The optional part with all commands beyond the basic ones: other data types, administration, DUMP and MIGRATE.
import * as catalogue from '../server/commands/catalogue';
import { byName, optionalCommands } from '../server/commands/every';
import { optionalMigrate } from '../server/handle';
import { onMigrationSocket, onMigrationTimeout } from '../server/migrate/transfer';
import { optionalReadBack } from '../server/payload/reread';
import { readBack } from '../server/payload/readBack';

const commands = byName(Object.values(catalogue).flat());

export function installCommands(): void {
  optionalCommands.install(commands);
  optionalMigrate.install({ onMigrationSocket, onMigrationTimeout });
  optionalReadBack.install(readBack);
}
