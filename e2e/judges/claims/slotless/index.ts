// The judge of headlines and quiet lines in worlds without a cluster.
import type { Said, SlotlessSituation } from '../../../../src/i18n';
import { slotlessSituationOf } from '../../../../src/scene/story/slotlessSituation';
import type { Screen } from '../../screens';
import type { ClaimJudge, Statement } from '../claim';
import { firstFalse, isAllServed, serviceOf } from '../headlines/truth';
import { sentinelClaims } from './sentinels';
import { serverClaims } from './servers';
import type { Claim, Claims } from './truth';

const claims: Claims<SlotlessSituation> = { ...serverClaims, ...sentinelClaims };

/** These tell of a missing master or of failing requests. Any other sentence is false while requests fail. */
const alarming: ReadonlySet<SlotlessSituation['type']> = new Set([
  'silent',
  'oldAddress',
  'noMaster',
  'twoMasters',
  'outage',
  'unnoticed',
  'sdown',
  'odown',
  'leader',
  'leads',
  'misdirected',
  'ignored',
] as const);

/** A forecast holds if no person does anything more. It is checked at the first screen after their command has arrived. */
function isCommandUnderWay({ run: { timeline, simulation } }: Screen): boolean {
  const sent = timeline.findLast(({ action }) => action.type === 'command');
  return sent !== undefined && simulation.now - sent.at < 10 * simulation.config.latency;
}

export function statementOf(said: SlotlessSituation, screen: Screen): Statement {
  const claim = claims[said.type] as Claim<SlotlessSituation>;
  const isAlarm =
    alarming.has(said.type) ||
    ('wanted' in said && said.wanted) ||
    (said.type === 'promoted' && said.ongoing);
  return {
    kind: said.type,
    text({ slotless }) {
      const { headline, line } = (slotless.situations[said.type] as (of: SlotlessSituation) => Said)(said);
      return `${headline} / ${line}`;
    },
    check: () =>
      firstFalse({
        ...claim.now(said, screen),
        'clients are served': isAlarm || isAllServed(screen),
        'it says whether reads fail':
          !('readable' in said) ||
          said.readable === serviceOf(screen).every(({ readBlocker }) => !readBlocker),
      }),
    ...(claim.later &&
      !isCommandUnderWay(screen) && { checkInFork: () => firstFalse(claim.later?.(said, screen) ?? {}) }),
  };
}

export const slotlessJudge: ClaimJudge = {
  name: 'slotless',
  deployments: ['standalone', 'replication', 'sentinel'],
  kinds: Object.keys(claims),
  statements: (screen) => [statementOf(slotlessSituationOf(screen.look), screen)],
};
