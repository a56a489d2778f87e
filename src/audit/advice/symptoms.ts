// What to do about a sign of trouble that the model does not explain. Each case has one row in each language.
import type { Symptom } from '../read/symptomTypes';
import type { Steps } from './steps';

/** The kind of a symptom, or a narrower one where the sign changes what to do. */
export function caseOf({ kind, sign }: Symptom) {
  if (kind === 'writeRefused' || kind === 'error')
    return sign === 'ERR No such master' ? 'noSuchMaster' : 'error';
  if (kind === 'badSetting' || kind === 'riskySetting')
    return sign.includes('endpoint') ? 'badEndpoint' : 'badSetting';
  if (kind === 'noStart') return sign.endsWith('#') ? 'trailingComment' : 'refusedLine';
  if (kind === 'untitledInfo' || kind === 'unplacedInfo')
    return sign === '' ? 'unmatchedInfo' : sign.includes(':') ? 'unsyncedInfo' : 'refusingInfo';
  return kind === 'disagreement' && sign === '' ? 'checkDisagrees' : kind;
}

/** Replicas hold the last copy of data that their master has lost. The sign is the command that promotes one. */
export function rescueLastCopy({ name, sign }: Symptom): Steps {
  const byForce = sign === 'CLUSTER FAILOVER FORCE' ? 'lastCopyByForce' : 'lastCopyByHand';
  return [
    ['saveLastCopy', name],
    sign === 'SENTINEL FAILOVER' ? 'lastCopyBySentinel' : byForce,
    'repairLinkLast',
  ];
}
