// Makes the world of offers from what the page knows. Pure.
import { CLIENTS } from '../../engine/names';
import { cutTest, divisionOf } from '../diagram/cuts';
import { isSentinel, isServer } from '../diagram/servers';
import type { RunInfo, RunView } from '../run';
import type { OfferContext } from './offer';

type Seen = Pick<RunView, 'nodes' | 'ring' | 'cuts'> & {
  readonly run: (Pick<RunInfo, 'config'> & Partial<RunInfo>) | null;
};

export function offerContextOf({ nodes, ring, cuts, run }: Seen): OfferContext {
  const isCut = cutTest(cuts);
  return {
    deployment: run?.config.deployment ?? 'cluster',
    config: run?.config ?? null,
    hasPrograms: run?.processes?.includes(CLIENTS) === true,
    nodes,
    servers: nodes.filter(isServer),
    sentinels: nodes.filter(isSentinel),
    blockers: ring.flatMap(({ blocker }) => blocker ?? []),
    ring,
    cuts,
    isolated: divisionOf(cuts, nodes).walled,
    isApart: (a, b) => isCut(a, b) || isCut(b, a),
  };
}
