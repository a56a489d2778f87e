// redis-benchmark: each client sends a pipeline, and the next when that is answered. Source: SPEC T21.
// Boundary: an input sends at most one pipeline, so time passes and Ctrl-C can end it. cli.ts hands it its inputs.
import { NO_NOTE } from '../../kernel/process';
import type { ConnectionId, Input, Outbox } from '../../kernel/process';
import { versionOfProgram } from '../../machine/programs';
import { systemOf } from '../../machine/system';
import { couldNotConnect } from '../../operator/words';
import type { ReplyMessage } from '../../server/messages';
import type { Reply } from '../../server/reply';
import { createRequest } from '../../server/resp';
import { hintOnAddress, hintOnPort, hintOnRedirect } from '../hints';
import { note } from '../notes';
import { complain } from '../programs/call';
import type { Call } from '../programs/call';
import { CLOSED, whyRefused } from '../session';
import { say, textOf, write } from '../sh/context';
import type { Context } from '../sh/context';
import type { Wait } from '../sh/job';
import { spend } from '../sh/limits';
import { DEFAULT_REQUESTS, RANDOM, readBenchmarkOptions } from './options';
import { record, reportOf } from './report';
import type { Benchmark, BenchmarkClient } from './state';

const SETTINGS = ['save', 'appendonly'] as const;
/** The stage shows the load, but not each request. */
const UNSEEN = { exchange: 0, cause: NO_NOTE } as const;

/** The exit status, or null while it goes on. */
type Status = number | null;

export function startBenchmark(call: Call): Wait {
  const { terminal, job, name, out } = call;
  const options = readBenchmarkOptions(name, call.args);
  spend(job, options.valueBytes);
  complain(call, 'these figures are simulated, and say nothing about a real machine.');
  if (!call.args.includes('-n'))
    complain(call, `the default here is ${DEFAULT_REQUESTS} requests, not 100000.`);
  if (!call.args.includes('-t') && !options.isCustom)
    complain(call, 'only the tests SET, GET and INCR are simulated.');
  const benchmark: Benchmark = {
    kind: 'benchmark',
    version: versionOfProgram(name, terminal.version),
    options,
    test: -1,
    settings: new Map(),
    clients: new Map(),
    startedAt: out.now,
    issued: 0,
    finished: 0,
    latencies: new Map(),
  };
  connect(benchmark, out);
  terminal.programs.push({ ...benchmark, owner: job.id });
  return { for: 'redis-benchmark' };
}

function connect({ clients, options }: Benchmark, out: Outbox): void {
  clients.set(out.connect(options.to, 'client'), {
    logsIn: options.password !== null,
    pending: 0,
    sentAt: out.now,
  });
}

export function disconnect({ clients }: Benchmark, out: Outbox): void {
  for (const connection of clients.keys()) out.close(connection);
  clients.clear();
}

function warn(context: Context, text: string): void {
  const { errors } = context.job.streams;
  write(context, errors, `${text}\n`);
  const hint =
    hintOnRedirect(text) ??
    (systemOf(context.out) ? hintOnAddress(text) : hintOnPort(text, context.terminal.nodes.ports));
  if (hint && errors.to === 'screen') say(context, hint);
}

function fail(context: Context, text: string): Status {
  warn(context, text);
  return 1;
}

export function onBenchmarkInput(context: Context, benchmark: Benchmark, input: Input): Status {
  if (!('connection' in input)) return null;
  const { connection } = input;
  const { to, password } = benchmark.options;
  const client = benchmark.clients.get(connection);
  if (client === undefined) return null;
  if (input.type === 'refused' || input.type === 'closed') {
    benchmark.clients.delete(connection); // the kernel has let it go already
    if (input.type === 'closed') return fail(context, CLOSED);
    return fail(context, couldNotConnect(benchmark, `${to.ip}:${to.port}`, whyRefused(to, context.out)));
  }
  if (input.type === 'message') {
    if (input.message.kind !== 'reply') return null;
    const error = onReply(context, benchmark, client, input.message as ReplyMessage);
    if (error !== null) return fail(context, error);
    if (client.pending > 0) return null;
    const isDone = benchmark.finished >= Math.max(benchmark.issued, benchmark.options.requests);
    if (benchmark.test < 0 || isDone) return nextTest(context, benchmark);
  } else if (password !== null) context.out.send(connection, createRequest(['AUTH', password], UNSEEN));
  sendPipeline(context, benchmark, connection, client);
  return null;
}

function sendPipeline(
  context: Context,
  benchmark: Benchmark,
  connection: ConnectionId,
  client: BenchmarkClient,
): void {
  const commands = nextCommands(context, benchmark);
  client.pending = commands.length;
  client.sentAt = context.out.now;
  for (const argv of commands) context.out.send(connection, createRequest(argv, UNSEEN));
}

/** The last pipeline is full too, so a test may send more than -n. */
function nextCommands({ terminal, out }: Context, benchmark: Benchmark): (readonly string[])[] {
  const { tests, requests, pipeline, keyspace } = benchmark.options;
  const argv = tests[benchmark.test]?.argv;
  if (argv === undefined) return SETTINGS.map((name) => ['CONFIG', 'GET', name]);
  if (benchmark.issued >= requests) return [];
  benchmark.issued += pipeline;
  if (argv[0]?.toUpperCase() !== 'GET') terminal.writesSent += pipeline;
  const draw = (): string =>
    keyspace === null ? RANDOM : String(out.random('benchmark', keyspace)).padStart(RANDOM.length, '0');
  return Array.from({ length: pipeline }, () => argv.map((word) => word.replaceAll(RANDOM, draw)));
}

/** Returns the error that ends the program, if there is one. */
function onReply(
  context: Context,
  benchmark: Benchmark,
  client: BenchmarkClient,
  { reply, aside }: ReplyMessage,
): string | null {
  const { job, out } = context;
  const { to } = benchmark.options;
  if (reply.type === 'error' && benchmark.test >= 0) return `Error from server: ${reply.text}`;
  if (reply.type === 'error' && (client.logsIn || reply.text.startsWith('NOAUTH')))
    return `Node ${to.ip}:${to.port} replied with error:\n${reply.text}`;
  if (client.logsIn) {
    client.logsIn = false;
    return null;
  }
  client.pending -= 1;
  if (benchmark.test < 0) learnSetting(benchmark, reply);
  else record(benchmark, out.now - client.sentAt);
  if (aside.write) {
    const { key, offset } = aside.write;
    note(out, {
      type: 'writeAcknowledged',
      by: out.peerName(to),
      key,
      offset,
      causes: [job.cause, aside.cause],
    });
  }
  return null;
}

function learnSetting({ settings }: Benchmark, reply: Reply): void {
  const [name, value] = reply.type === 'array' ? (reply.items ?? []) : [];
  if (name?.type === 'bulk' && value?.type === 'bulk') settings.set(name.value ?? '', value.value ?? '');
}

function nextTest(context: Context, benchmark: Benchmark): Status {
  const { job, out } = context;
  const { options } = benchmark;
  const title = options.tests[benchmark.test]?.title;
  const isLast = benchmark.test === options.tests.length - 1;
  if (title !== undefined) {
    const lines = reportOf(options, { ...benchmark, title, elapsedUs: out.now - benchmark.startedAt });
    if (isLast && !options.isCustom) lines.push('');
    write(context, job.streams.output, textOf(lines));
  } else if (benchmark.settings.size === 0) warn(context, 'WARNING: Could not fetch server CONFIG');
  if (isLast) return 0;
  disconnect(benchmark, out);
  benchmark.latencies.clear();
  Object.assign(benchmark, { test: benchmark.test + 1, startedAt: out.now, issued: 0, finished: 0 });
  for (let i = 0; i < options.clients; i++) connect(benchmark, out);
  return null;
}
