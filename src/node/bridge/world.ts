// Makes a world from options by name: one option for each pair of a transcript's first line.
// Source: the transcript format. Boundary: the engine's table says what is allowed; here is only the spelling of options.
import { configFields, isParameter } from '../../engine';
import type { SeededWorld } from '../../runs/transcript';
import { isMistake, parseTranscript } from '../../runs/transcript';

/**
 * `seed`, `deployment` and every name of a transcript's first line; `node-timeout` is short for cluster-node-timeout. `servers` are
 * the lines that list the servers.
 * Values are texts.
 */
export type WorldOptions = Readonly<Record<string, string | number | boolean | undefined>>;

/** The message says which option is wrong, and what is allowed. */
export class WrongWorld extends Error {}

const short: Readonly<Record<string, string>> = { 'node-timeout': 'cluster-node-timeout' };

const { deployment: kinds, parameters: _, servers: __, ...fields } = configFields;
const deployments: readonly string[] = kinds.kind === 'word' ? kinds.words : [];
const isOption = (name: string): boolean =>
  name === 'seed' || Object.hasOwn(fields, name) || isParameter(name);

const words = (value: string | number | boolean): string =>
  value === true ? 'yes' : value === false ? 'no' : String(value);

/** Lines `server …` without their addresses, since all servers listen on this machine, one port after the other. */
const listed = (servers: WorldOptions[string]): readonly string[] =>
  typeof servers === 'string'
    ? servers.split('\n').map((line) => line.replace(/^(server \S+) \S+:\d+/, '$1').replace(/ bus=\d+/, ''))
    : [];

/** Options that put a network between real programs and the servers. */
const network: readonly string[] = ['latency', 'jitter', 'loss', 'duplicate', 'clients-nearby'];

/**
 * Throws WrongWorld. The time of day is that of the machine, unless an option says another. Programs are near the servers, unless
 * an option is about the network.
 */
export function worldOf(options: WorldOptions): SeededWorld {
  const { deployment = 'cluster', servers, ...rest } = options;
  const named = Object.entries(rest).flatMap(([name, value]) =>
    value === undefined ? [] : [[short[name] ?? name, words(value)] as const],
  );
  const unknown = named.find(([name]) => !isOption(name));
  if (unknown) throw new WrongWorld(`there is no option ${unknown[0]}, and redis.conf has no such parameter`);
  if (!deployments.includes(words(deployment)))
    throw new WrongWorld(`deployment: expected ${deployments.join(' or ')}, not ${words(deployment)}`);
  const blank = named.find(([, value]) => /\s/.test(value));
  if (blank) throw new WrongWorld(`${blank[0]}: expected a value without spaces, such as 3600,1`);
  const names = named.map(([name]) => name);
  const line = [
    words(deployment),
    ...named.map((pair) => pair.join('=')),
    ...(names.some((name) => network.includes(name)) ? [] : ['clients-nearby=yes']),
    ...(names.includes('start-time') ? [] : [`start-time=${Math.floor(Date.now() / 1000)}`]),
  ].join(' ');
  const script = parseTranscript([line, ...listed(servers)].join('\n'));
  if (isMistake(script)) throw new WrongWorld(script.message);
  return script.world;
}
