// The playback weights of Sentinel's notes: see weights.ts. If several sentinels report the same event, only
// the first few are shown.
import type { NoteType } from '../../engine/record';
import { VOTE_PACE } from './weight';
import type { Weight } from './weight';

type SentinelNoteType = Extract<
  NoteType,
  `${'+' | '-'}${string}` | 'downReported' | 'leaderVoteReceived' | 'simulatedFailure' | 'confRefused'
>;

const SOME = 8;
const passing: Weight = { hold: 0, maxShown: SOME };
const short: Weight = { hold: 500, from: 0.05, maxShown: SOME };
const long: Weight = { hold: 1000, from: 0.05, maxShown: SOME };

export const sentinelWeights: Readonly<Record<SentinelNoteType, Weight>> = {
  '+sdown': { hold: 1000, from: 0.1, maxShown: SOME, turns: true },
  '-sdown': short,
  downReported: { hold: 600, from: 0.05, maxShown: 2 },
  '+odown': { hold: 1000, from: 0.05, maxShown: 2, turns: true },
  '-odown': short,
  '+new-epoch': { hold: 0, maxShown: 0 },
  '+try-failover': { hold: 700, from: VOTE_PACE },
  '+vote-for-leader': { hold: 500, from: VOTE_PACE },
  leaderVoteReceived: { hold: 500, from: VOTE_PACE },
  '+elected-leader': { hold: 1000, from: 0.1, turns: true },
  '+failover-state-select-slave': { hold: 0, maxShown: 0 },
  '+selected-slave': { hold: 700, from: 0.1 },
  '+failover-state-send-slaveof-noone': { hold: 0, maxShown: 0 },
  '+failover-state-wait-promotion': { hold: 400, from: 0.05 },
  '+promoted-slave': { hold: 1200, from: 0.02 },
  '+failover-state-reconf-slaves': { hold: 0 },
  '+slave-reconf-sent': { hold: 600, from: 0.01, maxShown: SOME },
  '+slave-reconf-inprog': passing,
  '+slave-reconf-done': short,
  '-slave-reconf-sent-timeout': long,
  '+slave-reconf-sent-be': short,
  '+failover-end': { hold: 0, maxShown: 0 },
  '+failover-end-for-timeout': long,
  '-failover-abort-not-elected': { hold: 1200, from: 0.1 },
  '-failover-abort-no-good-slave': { hold: 1200, from: 0.1 },
  '-failover-abort-master-timeout': { hold: 1200, from: 0.1 },
  '-failover-abort-slave-timeout': { hold: 1200, from: 0.1 },
  '+switch-master': { hold: 1200, from: 0.02, maxShown: SOME },
  '+config-update-from': passing,
  '+convert-to-slave': long,
  '+fix-slave-config': long,
  '+monitor': passing,
  '-monitor': short,
  '+reset-master': short,
  '+slave': { hold: 0, maxShown: 0 },
  '+sentinel': passing,
  '+reboot': passing,
  '+role-change': { hold: 0, maxShown: 0 },
  '-role-change': passing,
  '+sentinel-address-switch': passing,
  '+sentinel-invalid-addr': passing,
  '+sentinel-address-update': passing,
  '+tilt': long,
  '-tilt': long,
  '+set': passing,
  simulatedFailure: long,
  confRefused: long,
};
