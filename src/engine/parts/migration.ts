// The optional part with the atomic slot migration of newer versions.
import { migrationCommands, objectionToSetSlot } from '../cluster/migration/commands';
import { optionalMigration } from '../cluster/migration/hooks';
import { onSnapshotTimer } from '../cluster/migration/source';
import * as watch from '../cluster/migration/watch';

export function installMigration(): void {
  optionalMigration.install({ ...watch, commands: migrationCommands, onSnapshotTimer, objectionToSetSlot });
}
