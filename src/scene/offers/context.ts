// Makes the world of offers from what the page knows. Pure.
import { isServer } from '../diagram/servers';
import { sidesOf } from '../diagram/walls';
import type { RunInfo, RunView } from '../run';
import type { OfferContext } from './offer';

/** The nodes on the smaller side of a cut. Given the nodes, a line within a shard cuts nobody off, as on the stage. */
export const isolatedIn = (notes: RunView['notes'], nodes?: RunView['nodes']): readonly string[] =>
  sidesOf(notes, () => true, nodes).flatMap(({ names }) => [...names]);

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
