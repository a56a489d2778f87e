// The offers to restart a dead process as another version, whether its data survives that, and the slot moves
// that versions prevent. Pure.
import {
  canCopy,
  canShareCluster,
  canStartOn,
  versionName,
  versions,
  versionsAmong,
} from '../../engine/versions';
import type { NodeView, ServerView } from '../state/run';
import { createOffer, serverNamed } from './offer';
import type { Offer, OfferContext } from './offer';

/**
 * U2, U3. Offers to restart a dead process as each other compatible version, on the same files. A version
 * that it needs is offered as its plain restart instead.
 */
export function versionOffers(
  node: NodeView,
  { deployment, servers, config }: OfferContext,
): readonly Offer[] {
  if (node.process !== 'dead' || config?.lab) return [];
  const members =
    deployment === 'cluster' ? versionsAmong(servers.filter((other) => other.name !== node.name)) : [];
  return versions
    .filter(
      (version) =>
        version !== node.version &&
        version !== node.relations.neededVersion &&
        !node.relations.barredVersions.includes(version) &&
        canShareCluster([...members, version]),
    )
    .map((version) =>
      createOffer(
        'restartAs',
        { who: node, whom: versionName(version) },
        { type: 'restart', id: node.name, version },
      ),
    );
}

/**
 * R27, R28. Whether the offer's new version can start on the old one's files, and full resyncs still work to
 * it and from it.
 */
export function staysReadable({ who, actions: [action] }: Offer, context: OfferContext): boolean {
  const node = serverNamed(context, who);
  const version = action?.type === 'restart' ? action.version : undefined;
  if (!node || !version) return true;
  const mayCopy = context.servers.every(
    (other) =>
      (other.name !== node.master || canCopy({ replica: version, master: other.version })) &&
      (other.master !== who || canCopy({ replica: other.version, master: version })),
  );
  return mayCopy && canStartOn({ reader: version, writer: node.version });
}

/**
 * R27. Returns the source and target of each open slot whose target cannot read what MIGRATE sends.
 * `--cluster fix` would send the same again.
 */
export const unreadableMoves = ({
  servers,
}: OfferContext): readonly Readonly<Record<'source' | 'target', ServerView>>[] =>
  servers
    .filter(({ relations }) => relations.migrating.length > 0)
    .flatMap((source) =>
      servers
        .filter(({ relations }) =>
          relations.importing.some((slot) => source.relations.migrating.includes(slot)),
        )
        .filter(({ version }) => !canStartOn({ reader: version, writer: source.version }))
        .map((target) => ({ source, target })),
    );
