// `port: 0`: the same world on ports that the system chooses. They do not follow each other, so the world lists its servers.
// Boundary: the ports are free when this returns; open.ts tries again if another program is faster.
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { create } from '../../engine';
import type { Config } from '../../engine';
import { isSentinelName } from '../../engine/names';
import type { GivenServer } from '../../engine/servers';
import { checkWorld } from '../../runs/transcript/world';
import { WrongWorld } from './world';

const BUS_OFFSET = 10_000;
/** The highest value of the setting `port`. A port up to here also leaves room for the usual bus port. */
const HIGHEST = 54_000;
/** Some systems give only higher ports for a long time. */
const TRIES = 8;

/** `isBusReal`: the nodes will listen on their bus ports, too. Throws WrongWorld, or the system's error. */
export async function onFreePorts(config: Config, host: string, isBusReal: boolean): Promise<Config> {
  const listed = listOf(config);
  const held: Server[] = [];
  const taken = new Set<number>();
  const draw = async (): Promise<number> => {
    for (let tries = 1; ; tries++) {
      const server = createServer((socket) => socket.destroy());
      held.push(server);
      await once(server.listen({ host, port: 0 }), 'listening');
      const { port } = server.address() as AddressInfo;
      if (taken.has(port) || taken.has(port + BUS_OFFSET) || (port > HIGHEST && tries < TRIES)) continue;
      taken.add(port).add(port + BUS_OFFSET);
      return port;
    }
  };
  try {
    const servers: GivenServer[] = [];
    for (const server of listed) {
      const port = await draw();
      const hasOwnBus = config.deployment === 'cluster' && (isBusReal || port > HIGHEST);
      servers.push({ ...server, port, bus: hasOwnBus ? await draw() : port + BUS_OFFSET });
    }
    // The action `add` counts on from the setting `port`.
    const first = (await draw()) - servers.filter(({ name }) => !isSentinelName(name)).length;
    return checkWorld({ ...config, port: Math.min(first, HIGHEST), servers });
  } finally {
    await Promise.all(held.map((server) => new Promise((done) => server.close(done))));
  }
}

/** Every server and sentinel of the world at time 0. */
function listOf(config: Config): readonly GivenServer[] {
  const isCounted = config.servers.length === 0;
  if (isCounted && config.deployment === 'cluster' && (!config.formed || config.spares > 0))
    throw new WrongWorld('port: 0 needs a cluster that is formed and has no spares; choose a port');
  const { nodes, sentinels } = create({ ...config, preload: 0 }, 1).survey();
  const unlisted = sentinels
    .filter(({ name }) => !config.servers.some((server) => server.name === name))
    .map(({ name, zone }) => ({ name, zone }));
  if (!isCounted) return [...config.servers, ...unlisted];
  const servers = nodes.map(({ name, master, slots, zone }) => ({
    name,
    master,
    zone,
    ...(config.deployment === 'cluster' && { slots }),
    ...(config['config-epochs'] === 'zero' && { epoch: 0 }),
  }));
  return [...servers, ...unlisted];
}
