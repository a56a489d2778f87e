// The judge of headlines and quiet lines in clusters.
import { growthSituationOf } from '../../../../src/story/situations/growth';
import { labSituationOf } from '../../../../src/story/situations/lab';
import type { HeadlineText, Situation } from '../../../../src/i18n';
import { clusterSituationOf } from '../../../../src/story/situations/cluster';
import type { Screen } from '../../runs/screens';
import type { ClaimJudge, Statement } from '../claim';
import { rememberService } from '../headlines/otherOutages';
import { outageKind, outageKinds } from '../headlines/outage';
import { firstFalse, isAllServed } from '../headlines/truth';
import { withPageText } from '../headlines/pageText';
import { loadClaims } from '../load/headlines';
import { rememberLoad } from '../load/truth';
import type { Claim, Claims } from './claim';
import { failoverClaims } from './failover';
import { isCommandPending } from './future';
import { outcomeClaims } from './outcome';
import { serviceClaims } from './service';

const claims: Claims = { ...failoverClaims, ...outcomeClaims, ...serviceClaims, ...loadClaims };

/** Causes that a cluster does not have, or tells in a sentence of its own. */
const elsewhere = ['outage', ...['noSentinel', 'readOnly', 'masterDown', 'noOwner'].map(outageKind)];

export function statementOf(said: Situation, screen: Screen): Statement {
  const claim = claims[said.type] as Claim<Situation>;
  return {
    kind: said.type === 'outage' ? outageKind(said.cause) : said.type,
    text({ situations }) {
      const { headline, line } = (situations[said.type] as (of: Situation) => HeadlineText)(said);
      return `${headline} / ${line}`;
    },
    check: () =>
      firstFalse({ ...claim.now(said, screen), 'clients are served': claim.alarms ?? isAllServed(screen) }),
    ...(claim.later &&
      !isCommandPending(screen) && { checkInFork: () => firstFalse(claim.later?.(said, screen) ?? {}) }),
  };
}

export const clusterJudge: ClaimJudge = {
  name: 'cluster',
  deployments: ['cluster'],
  kinds: [...Object.keys(claims), ...outageKinds].filter((kind) => !elsewhere.includes(kind)),
  statements(screen) {
    rememberService(screen);
    rememberLoad(screen);
    return (labSituationOf(screen.look) ?? growthSituationOf(screen.look))
      ? []
      : [withPageText(statementOf(clusterSituationOf(screen.look), screen), screen)];
  },
};
