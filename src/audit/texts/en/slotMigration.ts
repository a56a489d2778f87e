// English: the finding about an atomic slot migration.
import type { Finding } from '../../findings/findings';
import type { FindingText } from '../findings';

const cancel = {
  source: 'CLUSTER CANCELSLOTMIGRATIONS on the source',
  target: 'CLUSTER MIGRATION CANCEL ALL on the target',
};

const again = {
  source:
    'Its message says why. Before you begin it again, repair that, and check that CLUSTER COUNTKEYSINSLOT on the target is 0 for these slots: Valkey crashes on such keys.',
  target:
    'Its last_error says why. The target tries again until it is cancelled there, so add its CLUSTER MIGRATION STATUS ALL.',
};

/** `slots` names them, if a text does. */
export function slotMigration(
  { from, to, state, starter, isSourceTooOld }: Finding<'slotMigration'>,
  slots: string | null,
): FindingText {
  const what = `${slots ? `The atomic migration of ${slots}` : 'An atomic slot migration'}${from ? ` from ${from}` : ''}${to ? ` to ${to}` : ''}`;
  const stop = `To stop it, send ${cancel[starter]}: the source keeps its slots and keys.`;
  return {
    title: `${what} ${{ running: 'is running', retrying: 'has failed, and is tried again and again', failed: 'has failed' }[state]}`,
    cost:
      state === 'failed'
        ? 'The slots and their keys have stayed in the shard of the source.'
        : 'The source serves these slots until the end, and then pauses writes for a moment. A failover of either end breaks it off.',
    rule: 'The target takes all slots at once, when it has all their keys. CLUSTER NODES shows nothing of that before.',
    todo: {
      running: `Let it end: until then, change no role or slot, and restart neither end. This shows how far it is. ${stop} Then paste the cluster again.`,
      retrying: isSourceTooOld
        ? `${from} is too old for an atomic migration, so every try fails. ${stop} Then upgrade the source, or move the slots with redis-cli --cluster reshard.`
        : `This shows the reason as last_error. Repair that, and it goes on by itself. ${stop}`,
      failed: again[starter],
    }[state],
  };
}
