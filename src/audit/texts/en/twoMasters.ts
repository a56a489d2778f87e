// English: the finding about several masters of the same keys, outside a cluster.
import type { Finding } from '../../findings/findings';
import type { FindingText } from '../findings';
import { names, whileMixed } from './fix';
import { count, list } from '../../../i18n/en/format';
import { sentences, tellSentinels } from './recovery';

export function twoMasters(finding: Finding<'twoMasters'>): FindingText {
  const { masters, alone, keyCounts, demoted, fullest, isMixed } = finding;
  return {
    title: `${names(masters)} are masters at the same time`,
    cost: 'If clients write to more than one, the writes to all but one will be lost.',
    rule: 'A replaced master stays a master until a sentinel or a person tells it REPLICAOF.',
    todo: sentences(
      demoted &&
        `Save the data of ${names(demoted)} now: copy the data files, and fetch a snapshot with redis-cli --rdb. The sentinels name another master. If they know and reach ${names(demoted)}, they send REPLICAOF by themselves within seconds, and that data is deleted.`,
      keyCounts && `${list(keyCounts.map(({ name, keys }) => `${name} has ${count(keys, 'key', 'keys')}`))}.`,
      demoted && isMixed && whileMixed,
      'If they are separate deployments, paste one at a time. Otherwise compare their data first.',
      fullest &&
        `To keep ${fullest}, make the sentinels watch it before anything else is changed. ${tellSentinels}`,
      `Then send REPLICAOF to the one that you give up, probably ${alone.length === 1 ? `${names(alone)}, which has no replica` : 'the one with less data'}. It deletes its own data and copies the other’s.`,
    ),
  };
}
