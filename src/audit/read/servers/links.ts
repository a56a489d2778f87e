// A master's INFO lists every replica that is connected. One that another text gives it, and that is missing there, is not.
// Boundary: only the link of replicas. They may be listed under other addresses, so the count decides whether any is missing.
import { replicasIn } from '../parsers/info';
import { isOfMaster } from '../parsers/infoFacts';
import { toCount } from '../sighting';
import type { Info } from '../sighting';
import type { Server } from '../topology';

/** `infos`: the index of the server of each. */
export function withMissingLinks(
  servers: readonly Server[],
  infos: ReadonlyMap<Info, number>,
): readonly Server[] {
  const missing = new Set<Server>();
  for (const [info, index] of infos) {
    const name = servers[index]?.name;
    const connected = toCount(info.fields.get('connected_slaves') ?? info.fields.get('connected_replicas'));
    if (connected === null || !isOfMaster(info)) continue;
    const listed = replicasIn(info);
    const replicas = servers.filter(({ master, state }) => master === name && state === 'ok');
    const isListed = ({ ip, hostname, port }: Server, among = listed): boolean =>
      among.some((one) => one.port === port && (one.host === ip || one.host === hostname));
    if (replicas.length > connected) for (const one of replicas) if (!isListed(one)) missing.add(one);
    // A replica's own INFO may still call the link up. Under another address, it is known only if all of them lag.
    const lagging = listed.filter(({ isLagging }) => isLagging);
    const doAllLag = lagging.length > 0 && lagging.length === connected;
    for (const one of replicas) if (doAllLag || isListed(one, lagging)) missing.add(one);
  }
  return servers.map((server) => (missing.has(server) ? { ...server, link: 'down' } : server));
}
