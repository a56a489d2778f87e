// English: nodes of a cluster that disagree about who has a slot.
import type { Symptom } from '../../read';
import { inSafeOrder } from './openSlots';

type Sign = Omit<Symptom, 'line'>;

const slots = (sign: string): string => `${/[,–]/.test(sign) ? 'slots' : 'slot'} ${sign}`;

const close = ({ sign, name }: Sign): string =>
  `CLUSTER SETSLOT ${sign.split(',')[0]} STABLE on ${name}${sign.includes(',') ? ', and the same for the other slots' : ''}. Keys that have moved already stay on ${name}, where clients do not find them. To bring them back, wait until it lists the new owner, and open the move again: SETSLOT IMPORTING on ${name}, MIGRATING on that owner. ${inSafeOrder} Do not use redis-cli --cluster fix: it can delete the keys that have not moved.`;

export function disagreementText(symptom: Sign): readonly [shown: string, todo: string] {
  const { kind, sign, name } = symptom;
  if (kind === 'strandedKeys')
    return [
      `${name} imports ${slots(sign)} without the owner taking part, as after a failover of the source`,
      `If keys have moved already, clients do not find them: CLUSTER COUNTKEYSINSLOT ${parseInt(sign, 10)} on ${name} counts them. Do not run redis-cli --cluster fix: it can delete the others.`,
    ];
  if (kind === 'unheardSource')
    return [
      `${name} imports ${slots(sign)}, and the text does not show whether the owner knows about that`,
      'If it does not, as after a failover of a Redis source, keys that have moved can be missing now. Paste CLUSTER NODES from the owner, too.',
    ];
  if (kind === 'staleImport')
    return [
      `${name} still imports ${slots(sign)} from a failed master, and so ignores the new owner`,
      `Run ${close(symptom)}`,
    ];
  if (kind === 'likelyStaleImport')
    return [
      `${name} still imports ${slots(sign)} from a failed master, which a replica seems to have replaced`,
      `That is a guess: see CLUSTER NODES on another master. If it shows no running owner either, start the failed master again. If it shows one, run ${close(symptom)}`,
    ];
  if (kind === 'staleView')
    return [
      `${name} knows no running owner of ${slots(sign)}, although another node does`,
      `Ask ${name} again, since the outputs may be of different times. If nothing has changed, check that it and the owner reach each other’s bus ports. After a CLUSTER FORGET, wait a minute. Do not assign slots anew.`,
    ];
  if (kind === 'forgottenMaster' || kind === 'unlistedMaster')
    return [
      `${name} does not list the master of ${slots(sign)}, although that one runs`,
      `${kind === 'unlistedMaster' ? `Unless its output was cut off, it refuses its keys now: CLUSTER INFO on ${name} tells. ` : ''}If it has forgotten that master, send it CLUSTER MEET with the master’s address. Do not assign slots anew.`,
    ];
  if (sign !== '')
    return [
      `${name} and another node disagree about the owner of ${slots(sign)}`,
      `The outputs may be of different times. Paste a new CLUSTER NODES and CLUSTER INFO from ${name}.`,
    ];
  return [
    'redis-cli --cluster check says that the nodes do not agree about the slots, so one of them may be refusing its keys',
    `Paste CLUSTER NODES and CLUSTER INFO from ${name ? `${name}, which imports a slot` : 'each master'}. If that is over, paste a new check.`,
  ];
}

/** The verdict, if a master refuses its keys by its own view. */
export const staleVerdict = (symptom: Symptom) => ({
  title: `The keys of ${symptom.name} are down now`,
  line: `${disagreementText(symptom)[0]}. It answers CLUSTERDOWN, even while the other nodes are fine. ${disagreementText(symptom)[1]}`,
});

export const strandedVerdict = (symptom: Symptom) => ({
  title: `Keys of ${slots(symptom.sign)} can be missing now`,
  line: disagreementText(symptom).join('. '),
});
