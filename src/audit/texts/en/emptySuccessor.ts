// English: a master without keys, while a stopped server may have them.
import type { TextsOf } from '../findings';
import { names } from './fix';

export const emptySuccessor: TextsOf<'emptySuccessor'>['emptySuccessor'] = ({
  master,
  stopped,
  isCluster,
}) => ({
  title: `${master} has few or no keys, and ${names(stopped)} may have the last copy`,
  cost: `If ${master} should have data, it has taken over while it was empty. A server that returns copies it, and deletes its own keys.`,
  rule: 'A replica drops its data before it loads a full copy, even one that it cannot read. It can still be promoted.',
  todo: [
    `If ${master} is meant to be empty, start ${names(stopped)} again. Otherwise start and stop nothing yet.`,
    `Copy aside the data files of ${names(stopped)} and the dump.rdb of ${master}, which may be a newer full copy that it could not read. The newer version’s redis-check-rdb counts their keys.`,
    `To restore, set ${isCluster ? 'cluster-replica-no-failover yes' : 'replica-priority 0'} on the running replicas of ${master}, and stop it with SHUTDOWN NOSAVE. Give it the best file as dump.rdb, and start it as the version that wrote the file, with appendonly no. Writes since the failover are lost.`,
    `Once it has the keys, set these values back with CONFIG SET, upgrade its older replicas, and start ${names(stopped)}.`,
  ].join(' '),
});
