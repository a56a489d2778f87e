// Makes the world of offers from what the page knows. Pure.
import { isServer } from '../diagram/servers';
import { divisionOf } from '../diagram/cuts';
import type { RunInfo, RunView } from '../run';
import type { OfferContext } from './offer';

/** The processes on the smaller side of each cut. Given the nodes, only those that are walled off, as on the stage. */
export const isolatedIn = (cuts: RunView['cuts'], nodes?: RunView['nodes']): readonly string[] =>
  nodes
    ? [...divisionOf(cuts, nodes).walled]
    : cuts.flatMap(({ from, to }) => (from.length <= to.length ? from : to));

export const offerContextOf = (
  { nodes, run }: Pick<RunView, 'nodes'> & { readonly run: Pick<RunInfo, 'config'> | null },
  isolated: readonly string[],
): OfferContext => ({
  deployment: run?.config.deployment ?? 'cluster',
  nodes,
  servers: nodes.filter(isServer),
  isolated: new Set(isolated),
  announced: {
    ip: run?.config.parameters['replica-announce-ip'] ?? '',
    port: run?.config.parameters['replica-announce-port'] ?? '',
  },
});
