// Reads the words after `redis-benchmark`, and refuses a run that is too large. Source: SPEC T21.
import type { Address } from '../../kernel/process';
import { refuse } from '../sh/limits';

export interface Test {
  readonly title: string;
  readonly argv: readonly string[];
}

export interface BenchmarkOptions {
  readonly immutable: true;
  readonly to: Address;
  readonly password: string | null;
  readonly tests: readonly Test[];
  /** Of each test. */
  readonly requests: number;
  readonly clients: number;
  readonly pipeline: number;
  /** How many values RANDOM takes. Null leaves it as it is. */
  readonly keyspace: number | null;
  readonly valueBytes: number;
  readonly isQuiet: boolean;
  /** The command was given on the line. */
  readonly isCustom: boolean;
}

export const RANDOM = '__rand_int__';
export const DEFAULT_REQUESTS = 10_000;

const numbers = {
  '-p': { least: 1, most: 65_535, usual: 6379 },
  '-n': { least: 1, most: 100_000, usual: DEFAULT_REQUESTS },
  '-c': { least: 1, most: 1000, usual: 50 },
  '-P': { least: 1, most: 1000, usual: 1 },
  '-d': { least: 0, most: 1_048_576, usual: 3 },
  '-r': { least: 0, most: 2_147_483_647, usual: 0 },
} as const;
const MOST_IN_FLIGHT = 10_000;
const MOST_MEGABYTES = 128;

const OPTIONS: readonly string[] = ['-h', '-p', '-a', '-t', '-n', '-c', '-r', '-d', '-P', '-q'];

function readWords(name: string, args: readonly string[]) {
  const given = new Map<string, string>();
  let at = 0;
  for (let option = args[0]; option?.startsWith('-'); option = args[++at]) {
    if (!OPTIONS.includes(option))
      refuse(`${name}: ${option} is not simulated. What is: ${OPTIONS.join(' ')}`);
    const value = option === '-q' ? '' : args[++at];
    given.set(option, value ?? refuse(`${name}: -${option.slice(1)} needs a value.`));
  }
  return { given, command: args.slice(at) };
}

/** The same bytes as the real program sends. */
function valueOf(length: number): string {
  let state = 1234;
  return Array.from({ length }, () => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return String.fromCharCode(48 + ((state >>> 16) & 63));
  }).join('');
}

function testsOf(
  name: string,
  list: string,
  command: readonly string[],
  valueBytes: number,
): readonly Test[] {
  const wanted = command.length > 0 ? command.slice(0, 1) : list.split(',');
  const other = wanted.find((test) => !/^(?:set|get|incr)$/i.test(test));
  if (other !== undefined) refuse(`${name}: the test '${other}' is not simulated. Use -t set,get,incr.`);
  if (command.length > 0) return [{ title: command.join(' '), argv: command }];
  return [
    { title: 'SET', argv: ['SET', `key:${RANDOM}`, valueOf(valueBytes)] },
    { title: 'GET', argv: ['GET', `key:${RANDOM}`] },
    { title: 'INCR', argv: ['INCR', `counter:${RANDOM}`] },
  ].filter(({ title }) => wanted.some((test) => test.toUpperCase() === title));
}

export function readBenchmarkOptions(name: string, args: readonly string[]): BenchmarkOptions {
  const { given, command } = readWords(name, args);
  const numberOf = (option: keyof typeof numbers): number => {
    const { least, most, usual } = numbers[option];
    const text = given.get(option) ?? String(usual);
    if (!/^\d+$/.test(text) || Number(text) < least || Number(text) > most)
      refuse(`${name}: ${option} may be ${least} to ${most} in the simulation, not ${text}`);
    return Number(text);
  };
  const host = given.get('-h') ?? 'localhost';
  const valueBytes = Math.max(1, numberOf('-d'));
  const options: BenchmarkOptions = {
    immutable: true,
    to: { ip: host === 'localhost' ? '127.0.0.1' : host, port: numberOf('-p') },
    password: given.get('-a') ?? null,
    requests: numberOf('-n'),
    clients: numberOf('-c'),
    pipeline: numberOf('-P'),
    keyspace: given.has('-r') ? Math.max(1, numberOf('-r')) : null,
    valueBytes,
    tests: testsOf(name, given.get('-t') ?? 'set,get,incr', command, valueBytes),
    isQuiet: given.has('-q'),
    isCustom: command.length > 0,
  };
  checkSize(name, options);
  return options;
}

/** Of a command on the line. One event builds a whole pipeline of them. */
const MOST_RANDOM_PARTS = 10;
const MOST_WORDS = 10;

function checkSize(name: string, { tests, requests, clients, pipeline }: BenchmarkOptions): void {
  const sent = Math.ceil(requests / pipeline) * pipeline;
  if (Math.min(sent, clients * pipeline) > MOST_IN_FLIGHT)
    refuse(`${name}: too large for the simulation. Keep -c times -P within ${MOST_IN_FLIGHT}.`);
  for (const { argv } of tests) {
    const text = argv.join('');
    if (sent * text.length > MOST_MEGABYTES * 1_000_000)
      refuse(`${name}: too large for the simulation. Keep -n times -d within ${MOST_MEGABYTES} MB.`);
    if (argv.length > MOST_WORDS || text.split(RANDOM).length - 1 > MOST_RANDOM_PARTS)
      refuse(`${name}: a command may have ${MOST_WORDS} words and ${MOST_RANDOM_PARTS} random numbers.`);
  }
}
