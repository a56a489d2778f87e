// Lists a deployment's failure domains (servers, hosts and zones), and finds those whose loss stops it.
// Boundary: judgeLoss.ts judges each loss.
import { hostOf } from '../../engine/servers.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { groupBy } from '../../runs/lists.ts';
import { judgeLoss, isFatalRuling } from '../verdict/judgeLoss.ts';
import { deploymentLayoutOf } from '../verdict/layout.ts';
import type { DeploymentState, Model } from '../verdict/model.ts';
import type { Domain, Place } from './fix.ts';

export interface FailureDomain extends Domain {
  /** The domain's index in the list of all domains. */
  readonly index: number;
  /** The domain's running processes. */
  readonly names: readonly string[];
}

export interface FailureDomains {
  /** All domains: servers, then hosts, then zones. */
  readonly all: readonly FailureDomain[];
  /** The domains that contain each running process, by its name, the smallest first. */
  readonly around: ReadonlyMap<string, readonly FailureDomain[]>;
}

const nameIn = {
  server: ({ name }: PlacedServer) => name,
  host: hostOf,
  zone: ({ zone }: PlacedServer) => zone,
};

/**
 * Returns the failure domains of all running processes. A host with one process is left out, since its loss
 * equals that of the process.
 */
export function failureDomains({ config, dead }: DeploymentState): FailureDomains {
  const gone = new Set(dead);
  const running = config.servers.filter(({ name }) => !gone.has(name));
  const all: FailureDomain[] = [];
  const around = new Map<string, FailureDomain[]>(running.map(({ name }) => [name, []]));
  for (const kind of ['server', 'host', 'zone'] as const)
    for (const [name, servers] of groupBy(running, nameIn[kind])) {
      if (name === null || (kind === 'host' && servers.length === 1)) continue;
      const domain = { of: kind, name, index: all.length, names: servers.map((server) => server.name) };
      all.push(domain);
      for (const member of domain.names) around.get(member)?.push(domain);
    }
  return { all, around };
}

export function fatalDomains(
  deployment: DeploymentState,
  { all }: FailureDomains,
): ReadonlySet<FailureDomain> {
  const layout = deploymentLayoutOf(deployment);
  return new Set(all.filter(({ names }) => isFatalRuling(judgeLoss(layout, names))));
}

/** Returns a domain as a host or zone. A single server stands for its host, or for none if that is unknown. */
export function placeOf({ config, topology }: Model, { of, name }: Domain): Place | null {
  if (of !== 'server') return { of, name };
  const server = config.servers.find((one) => one.name === name);
  // The model makes up the addresses that the pasted output lacks.
  const isKnown = server?.host || topology.servers.some((one) => one.name === name && one.ip === server?.ip);
  // A simulated server that is alone on its machine has a made-up address.
  const isNameless =
    topology.isSimulated &&
    !server?.host &&
    topology.servers.filter(({ ip }) => ip === server?.ip).length === 1;
  return server && isKnown && !isNameless ? { of: 'host', name: hostOf(server) } : null;
}

/**
 * Returns these domains as hosts and zones, for use in a sentence. The list is empty if all are single
 * servers, since "another host" then says enough.
 */
export const hostsAndZonesIn = (model: Model, domains: readonly Domain[]): readonly Domain[] =>
  domains.every(({ of }) => of === 'server') ? [] : domains.flatMap((domain) => placeOf(model, domain) ?? []);
