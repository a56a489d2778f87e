// The world at time 0: a cluster as `redis-cli --cluster create` left it, or servers without one. The world is settled, and the
// workload client is about to begin.
// Boundary: places processes and opens connections; each kind of process knows its own settled state.
import { createClient } from '../client/index.ts';
import type { ClientOptions } from '../client/index.ts';
import { deal, formCluster } from '../cluster/form.ts';
import { freshNode } from '../cluster/fresh.ts';
import type { Connect } from '../cluster/form.ts';
import type { NodeState } from '../cluster/cluster.ts';
import { isSentinelName, isValidClientName } from '../names.ts';
import type { Config } from '../config.ts';
import type { Loop } from '../kernel/loop.ts';
import { alreadyOpen } from '../kernel/network.ts';
import type { Address, ConnectionId, Port } from '../kernel/process.ts';
import { NO_NOTE } from '../kernel/process.ts';
import { createStream, drawBelow } from '../kernel/random.ts';
import { isServer } from '../checkers/world.ts';
import { optional } from '../kernel/optional.ts';
import type { createMachine } from '../machine/createMachine.ts';
import { initialClientKnowledge, poolOf } from './clientKnowledge.ts';
import { preload } from './preload.ts';
import { addSentinels } from './sentinels.ts';
import {
  addProcess,
  addressText,
  createRunState,
  intern,
  processAtIndex,
  streamOf,
} from '../kernel/state.ts';
import { microseconds, milliseconds } from '../kernel/time.ts';
import type { Path } from '../kernel/paths.ts';
import type { RunState } from '../kernel/state.ts';
import { defaultsOf, isObjection, readParameter } from '../server/index.ts';
import type { Parameters } from '../server/index.ts';
import { copiesOfFirst, formReplication, freshStandalone } from './standalone.ts';
import type { StandaloneState } from './standalone.ts';
import type { Version } from '../versions/index.ts';

const IP = '127.0.0.1'; // of clients
const BUS_OFFSET = 10_000; // the bus port when cluster-port is 0
const CLIENT_PORTS = 60_000; // clients accept no connections; they only need addresses of their own

export const BOOT = milliseconds(1); // initServer sets the first cron one millisecond ahead

const nodeName = ({ servers }: Config, index: number): string => servers[index]?.name ?? `n${index + 1}`;

function nodeAddress({ ip, port, servers }: Config, index: number): Record<Port, Address> {
  const own = servers[index];
  return own
    ? { client: { ip: own.ip, port: own.port }, bus: { ip: own.ip, port: own.bus } }
    : { client: { ip, port: port + index }, bus: { ip, port: port + index + BUS_OFFSET } };
}

/** The redis.conf of a server. Invalid lines have been refused before. Those that change nothing here are kept (X3). */
function parametersOf(config: Config, version: Version, own: Config['parameters'] = {}): Parameters {
  const kept: Record<string, string> = {};
  const lines = { ...config.parameters, ...own };
  const read = Object.entries(lines).flatMap(([given, text]) => {
    const parameter = readParameter(given, text, version);
    if (!isObjection(parameter)) return [[parameter.name, parameter.value]];
    kept[given.toLowerCase()] = text;
    return [];
  });
  return {
    ...defaultsOf(version),
    'cluster-enabled': config.deployment === 'cluster',
    'cluster-node-timeout': config['cluster-node-timeout'],
    'cluster-replica-validity-factor': config['cluster-replica-validity-factor'],
    'cluster-require-full-coverage': config['cluster-require-full-coverage'],
    'repl-ping-replica-period': config['repl-ping-replica-period'],
    ...Object.fromEntries(read),
    kept,
    named: Object.keys(lines).map((given) => given.toLowerCase()),
  };
}

const usualPath = ({ latency, jitter, loss, duplicate }: Config): Path => ({
  latency,
  jitter,
  loss,
  duplicate,
});

export const optionalMachine = optional<typeof createMachine>('shell');

/** Builds the world and starts every process. `loopOf` gives the loop that hands out the first inputs. */
export function buildWorld(config: Config, seed: number, loopOf: (run: RunState) => Loop): RunState {
  const run = createRunState(seed, usualPath(config));
  if (config.lab) return Object.assign(run, { machine: optionalMachine.get()(config) });
  const chance = createStream(seed, 0xffff, 'world');
  const random = (below: number): number => drawBelow(chance, below);
  const states = formServers(config, run, random);
  preload(states, config);
  states.forEach((state, index) => {
    const { kind, server } = state;
    server.serviceTime = serviceTimeOf(config);
    const full = config.servers[index]?.full;
    if (full) server.earlierBytes = full;
    const listens: readonly Port[] = kind === 'node' ? ['client', 'bus'] : ['client'];
    addProcess(run, {
      name: nodeName(config, index),
      kind,
      addresses: nodeAddress(config, index),
      listens,
      state,
    });
  });
  if (config.deployment === 'sentinel') addSentinels(run, config, random);
  const loop = loopOf(run);
  run.processes.forEach((_, index) => loop.give(index, { type: 'boot', cause: NO_NOTE }));
  if (config.rate > 0) addWorkload(run, loop, config, config.rate);
  return run;
}

/** C60. Returns how long commands take at the servers of a world. */
export const serviceTimeOf = (config: Config) =>
  ({
    immutable: true,
    command: config['command-time'],
    elementsPerMs: config['elements-per-ms'],
  }) as const;

interface CommonServerOptions {
  /** The parameters of every server that has no lines of its own. */
  readonly parameters: Parameters;
  readonly version: Version;
  readonly startTime: number;
  random(below: number): number;
  connect(link: Connect): ConnectionId;
}

function formServers(
  config: Config,
  run: RunState,
  random: (below: number) => number,
): readonly (NodeState | StandaloneState)[] {
  const { masters, replicas, spares } = config;
  const addresses = (from: number, count: number) =>
    Array.from({ length: count }, (_, index) => nodeAddress(config, from + index));
  const count = masters * (1 + replicas);
  const nodes = addresses(0, count);
  const common = {
    parameters: parametersOf(config, config.version),
    version: config.version,
    startTime: config['start-time'],
    random,
    connect: (link: Connect) => alreadyOpen(run, link) as ConnectionId,
  };
  if (config.servers.length > 0) return formListed(config, run, common);
  if (config.deployment !== 'cluster')
    return formReplication({
      ...common,
      servers: copiesOfFirst(
        nodes.map(({ client }) => client),
        common.parameters,
        common.version,
      ),
    });
  const epochs = config['config-epochs'];
  const names = (text: string): number => intern(run, text);
  const dealt = deal(nodes, { ...common, epochs, masters, replicas });
  const apart = config.formed ? addresses(count, spares) : addresses(0, count + spares);
  return [
    ...(config.formed ? formCluster({ ...common, nodes: dealt, intern: names }) : []),
    ...apart.map((place) =>
      freshNode({
        ...common,
        ...place,
        intern: names,
        cronPhase: microseconds(random(100_000)),
        settled: config.formed,
      }),
    ),
  ];
}

/** Creates the states of the servers at time 0 from the explicit list in `config.servers`. */
function formListed(
  config: Config,
  run: RunState,
  common: CommonServerOptions,
): readonly (NodeState | StandaloneState)[] {
  const servers = config.servers.filter(({ name }) => !isSentinelName(name));
  const placed = servers.map((server, index) => ({
    ...nodeAddress(config, index),
    master: server.master === null ? null : servers.findIndex(({ name }) => name === server.master),
    slots: server.slots,
    epoch: server.epoch,
    unlinked: server.unlinked,
    version: server.version ?? config.version,
    parameters: {
      ...parametersOf(config, server.version ?? config.version, server.parameters),
      ...(server.full && { maxmemory: server.full }),
    },
  }));
  return config.deployment === 'cluster'
    ? formCluster({ ...common, nodes: placed, intern: (text) => intern(run, text) })
    : formReplication({
        ...common,
        servers: placed.map(({ client, ...rest }) => ({ ...rest, address: client })),
      });
}

/** The next address in the order of ports. A server that has moved may have taken the usual one. */
function freeAddress(run: RunState, config: Config, number: number): Record<Port, Address> {
  for (let index = number; ; index++) {
    const place = nodeAddress({ ...config, servers: [] }, index);
    if ([place.client, place.bus].every((address) => !run.listening.has(addressText(address)))) return place;
  }
}

/** Adds the next server: in a cluster, a node that has met no other node; elsewhere, a server that copies no master. */
export function addNode(run: RunState, config: Config, version: Version): number {
  const number = run.processes.filter(({ kind }) => isServer(kind)).length;
  const place = freeAddress(run, config, number);
  const isNode = config.deployment === 'cluster';
  const listens: readonly Port[] = isNode ? ['client', 'bus'] : ['client'];
  const options = { version, parameters: parametersOf(config, version), startTime: config['start-time'] };
  const index = run.processes.length;
  const random = (below: number): number => drawBelow(streamOf(run, index, 'id'), below);
  const kind = isNode ? 'node' : 'server';
  addProcess(run, { name: `n${number + 1}`, kind, addresses: place, listens, state: null });
  const state = isNode
    ? freshNode({ ...options, ...place, random, intern: (text) => intern(run, text), cronPhase: BOOT })
    : freshStandalone({ ...options, address: place.client, cronPhase: BOOT });
  state.server.serviceTime = serviceTimeOf(config);
  processAtIndex(run, index).state = state;
  return index;
}

/**
 * Finds or makes the client that sends a person's command. c1 … follow redirects. For n1 it is a plain client of n1, and for n1#2
 * … a further one. Sentinels work like nodes.
 */
export function clientFor(run: RunState, loop: Loop, config: Config, id: string): number | null {
  const [wanted] = /^.+(?=#(?:[2-9]|[1-9]\d{1,3})$)/.exec(id) ?? [id];
  const target = run.processes.findIndex(({ name, kind }) => name === wanted && kind !== 'workload');
  if (target === -1) {
    if (!isValidClientName(id) || !hasServer(run)) return null;
    return addClient(run, loop, id, { ...initialClientKnowledge(run, config), kind: 'cluster' });
  }
  const { kind } = processAtIndex(run, target);
  if (kind === 'removed') return null;
  if (!isServer(kind) && kind !== 'sentinel') return target;
  const name = /^n\d/.test(id) ? `p${id.slice(1)}` : isSentinelName(wanted) ? `p${id}` : `p:${id}`;
  const found = run.processes.findIndex((process) => process.name === name);
  if (found !== -1) return found;
  const seeds = [{ ...processAtIndex(run, target).addresses.client, name: wanted }];
  return addClient(run, loop, name, { kind: 'plain', seeds, timeout: config['client-timeout'] }, id);
}

/** Whether a run has a server. Only a lab can be without one. */
export const hasServer = (run: RunState): boolean => run.processes.some(({ kind }) => isServer(kind));

/** Finds or makes w1. If the world began without a workload, w1 is created when it is first mentioned, with a rate of 0. */
export function workloadFor(run: RunState, loop: Loop, config: Config): number {
  const found = run.processes.findIndex(({ kind }) => kind === 'workload');
  return found === -1 ? addWorkload(run, loop, config, 0) : found;
}

function addWorkload(run: RunState, loop: Loop, config: Config, rate: number): number {
  const { keys, reads, distribution } = config;
  return addClient(run, loop, 'w1', {
    ...initialClientKnowledge(run, config),
    kind: 'workload',
    retries: config['client-retry'],
    isFixed: config['client-discovery'] === 'fixed',
    pool: poolOf(config),
    workload: {
      rate,
      keys,
      reads,
      distribution,
      naming: config['key-names'],
      valueSize: config['value-size'],
      app: config.app,
      ...(config['order-lists'] === 'one' && { hasOneList: true }),
      cacheTtl: config['cache-ttl'],
      databaseRate: config['database-rate'],
      databaseTimeout: config['database-timeout'],
    },
  });
}

function addClient(run: RunState, loop: Loop, name: string, options: ClientOptions, alias?: string): number {
  const address = { ip: IP, port: CLIENT_PORTS + run.processes.length };
  const state = createClient(options);
  const addresses = { client: address, bus: address };
  const index = addProcess(run, { name, alias, kind: state.kind, addresses, listens: [], state });
  loop.give(index, { type: 'boot', cause: NO_NOTE });
  return index;
}
