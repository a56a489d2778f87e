// `--lose cache-0,zone-b`: which servers of a reported deployment that means. A server answers to its short name, its host name
// or the first part of it, its address, its IP address and its node id. Boundary: names only.
import type { Config } from '../../../engine';
import type { Topology } from '../../../analysis/topology';
import { UsageError } from '../options';

export function lostIn(config: Config, topology: Topology, lose: readonly string[]): readonly string[] {
  const { servers } = config;
  if (lose.length === 0) throw choiceFrom(config, 'say with --lose which servers fail');
  return lose.flatMap((wanted) => {
    const named = servers.filter(({ name }) => name === wanted);
    const called =
      named.length > 0 ? named : servers.filter((server) => namesOf(server, topology).includes(wanted));
    if (called.length > 1)
      throw new UsageError(
        `--lose ${wanted} may be ${called.map(({ name }) => name).join(' or ')}; write one of these names`,
      );
    const found = called.length > 0 ? called : servers.filter(({ zone }) => isZone(wanted, zone));
    if (found.length === 0) throw choiceFrom(config, `--lose ${wanted} names no server`);
    return found.map(({ name }) => name);
  });
}

function namesOf({ name, ip, port }: Config['servers'][number], topology: Topology): readonly string[] {
  const reported = topology.servers.find((server) => server.name === name);
  const host = reported?.hostname ?? '';
  const names = [
    `${ip}:${port}`,
    `[${ip}]:${port}`,
    ip,
    host,
    host.split('.', 1)[0] ?? '',
    reported?.id ?? '',
  ];
  return names.filter((each) => each !== '');
}

const isZone = (wanted: string, zone: string | null): boolean =>
  zone !== null && [zone, `zone-${zone}`].includes(wanted);

function choiceFrom({ servers }: Config, problem: string): UsageError {
  const names = servers.map(({ name }) => name).join(', ');
  const zones = [...new Set(servers.flatMap(({ zone }) => zone ?? []))].toSorted();
  const places = zones.length > 0 ? `, and the zones ${zones.map((zone) => `zone-${zone}`).join(', ')}` : '';
  return new UsageError(`${problem}. There are the servers ${names}${places}`);
}
