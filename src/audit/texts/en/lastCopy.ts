// English: replicas hold the last copy of data that their master has lost.
import type { Symptom } from '../../read';
import { rescueLastCopy } from '../../advice/symptoms';
import { say } from './advice';

const cost =
  'The master has lost all or most of its keys. A replica that reconnects to it deletes its own data within seconds.';

export const lastCopy = (symptom: Symptom) => ({
  title: `The last copy of the data is on ${symptom.name}: do not reconnect or restart`,
  cost,
  rule: 'In a full sync, a replica replaces its data with that of its master, even if the master is empty.',
  todo: say(rescueLastCopy(symptom)),
});

export const lastCopyVerdict = (symptom: Symptom) => ({
  title: lastCopy(symptom).title,
  line: `${cost} Run SAVE on the replica and keep the file elsewhere, or promote it first.`,
});
