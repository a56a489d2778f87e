// The optional part with all commands beyond the basic ones: other data types, administration, DUMP and MIGRATE.
import { administrationCommands } from '../cluster/commands/administration.ts';
import { optionalAdministration } from '../cluster/commands/table.ts';
import { infoText } from '../cluster/reports.ts';
import * as catalogue from '../server/commands/catalogue.ts';
import { byName, optionalCommands } from '../server/commands/every.ts';
import { optionalMigrate } from '../server/handle.ts';
import { onMigrationSocket, onMigrationTimeout } from '../server/migrate/transfer.ts';
import { optionalReadBack } from '../server/payload/reread.ts';
import { readBack } from '../server/payload/readBack.ts';
import { objectBytes } from '../server/payload/size.ts';
import { optionalObjectBytes } from '../server/persistence/rdbFile.ts';

const commands = byName(Object.values(catalogue).flat());

export function installCommands(): void {
  optionalCommands.install(commands);
  optionalMigrate.install({ onMigrationSocket, onMigrationTimeout });
  optionalReadBack.install(readBack);
  optionalObjectBytes.install(objectBytes);
  optionalAdministration.install({ commands: administrationCommands, infoText });
}
