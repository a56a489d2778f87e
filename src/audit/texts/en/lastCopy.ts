// English: replicas hold the last copy of data that their master has lost.
import type { Symptom } from '../../read';

const promotions: Readonly<Record<string, string>> = {
  'SENTINEL FAILOVER':
    'send SENTINEL FAILOVER with the master’s name to a sentinel, after setting replica-priority 0 on any empty replica',
  'CLUSTER FAILOVER FORCE': 'send it CLUSTER FAILOVER FORCE',
};

const plainPromotion = 'send it REPLICAOF NO ONE, and point the clients and the other servers at it';

const cost =
  'The master has lost all or most of its keys. A replica that reconnects to it deletes its own data within seconds.';

export const lastCopy = ({ name, sign }: Pick<Symptom, 'name' | 'sign'>) => ({
  title: `The last copy of the data is on ${name}: do not reconnect or restart`,
  cost,
  rule: 'In a full sync, a replica replaces its data with that of its master, even if the master is empty.',
  todo: `Leave the link as it is. Run SAVE on ${name}, and copy the file (CONFIG GET dir and dbfilename) to a safe place. Then promote the replica that has the most data: ${promotions[sign] ?? plainPromotion}. That drops the writes that the master has taken since. Repair the link only once the server with the data is the master, then paste new output.`,
});

export const lastCopyVerdict = (symptom: Symptom) => ({
  title: lastCopy(symptom).title,
  line: `${cost} Run SAVE on the replica and keep the file elsewhere, or promote it first.`,
});
