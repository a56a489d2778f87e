// The story's buttons that begin and end a comparison, in English.
import type { CompareButtonTexts } from '../texts/panels/compare.ts';
import type { RoleNoun } from './roleNoun.ts';

export const compareButtons = (roleNoun: RoleNoun): CompareButtonTexts => ({
  wouldHelp: {
    minReplicas: 'Would min-replicas-to-write help?',
    maxLag: 'Would a shorter min-replicas-max-lag help?',
    appendOnly: 'Would an append-only file help?',
    fsyncAlways: 'Would appendfsync always help?',
    shorterTimeout: 'Would a shorter timeout help?',
    followMaster: `Would following the new ${roleNoun.master} help?`,
    noRetry: 'Would it help not to retry?',
    longerTimeout: 'Would a longer client timeout help?',
    lessTraffic: 'Would less traffic help?',
    replica: 'Would a replica help?',
    withChange: 'Compare with the run before',
    withoutChange: 'Compare with the run before',
  },
  noSettingHelps: 'No setting rules out such a loss.',
  waitWouldTell: 'WAIT for all replicas would have told the client that these writes were not safe.',
  stop: 'Stop comparing',
});
