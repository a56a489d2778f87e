// What a server of the lab prints, and where that goes. Source: SPEC L5; the serverLog calls at a start and an end.
import type { NodeState } from '../../cluster/cluster';
import { processAtIndex } from '../../kernel/state';
import type { RunState } from '../../kernel/state';
import { valueIn } from '../../machine/conf';
import type { Settings } from '../../machine/conf';
import { appendFile } from '../../machine/files';
import { logLine } from '../../machine/log';
import type { LogRole } from '../../machine/log';
import type { Instance, Machine } from '../../machine/state';
import type { SentinelProcess } from '../../sentinel';
import { isReplica } from '../../server';
import type { ServerProcess } from '../../server';
import { pathOf } from './disks';
import { traitsOf } from '../../versions';
import type { Launch } from '../../machine/system';

export const isDaemon = (settings: Settings): boolean => valueIn(settings, 'daemonize') === 'yes';

export const unixMs = (run: RunState, machine: Machine): number =>
  machine.followed.config['start-time'] * 1000 + Math.floor(run.now / 1000);

/** Writes entries to the log file. Returns the lines for the terminal. */
export function log(
  run: RunState,
  machine: Machine,
  { pid, settings, role }: { readonly pid: number; readonly settings: Settings; readonly role: LogRole },
  entries: readonly string[],
): string[] {
  const isQuiet = valueIn(settings, 'loglevel') === 'warning';
  const lines = entries
    .filter((entry) => !isQuiet || entry.startsWith('#'))
    .map((entry) => logLine(pid, settings.kind === 'sentinel' ? 'X' : role, unixMs(run, machine), entry));
  if (valueIn(settings, 'logfile') === '') return isDaemon(settings) ? [] : lines;
  appendFile(machine.files, pathOf(settings, 'logfile'), lines.map((line) => `${line}\n`).join(''));
  return [];
}

export function roleOf(run: RunState, { index }: Instance): LogRole {
  return isReplica((processAtIndex(run, index).state as ServerProcess).server) ? 'S' : 'M';
}

/** The level of an entry that 7.0 has as a warning. */
const routine = (settings: Settings): string => (traitsOf(settings).logsRoutineAsNotice ? '*' : '#');

const commitOf = (program: Launch | Settings): string => traitsOf(program).buildCommit ?? '00000000';

/** What --version and --help print. */
export function versionLine(launch: Launch): string {
  const { product, release } = traitsOf(launch);
  return `${product} server v=${release} sha=${commitOf(launch)}:0 malloc=libc bits=64 build=0`;
}

export function usageOf(launch: Launch): string[] {
  const name = traitsOf(launch).programPrefix;
  return [
    `Usage: ${name}-server [/path/to/${name}.conf] [options]`,
    `       ${name}-server --port 7777 --replicaof 127.0.0.1 8888`,
    `       ${name}-server /etc/sentinel.conf --sentinel`,
  ];
}

export function greeting(pid: number, settings: Settings): string[] {
  const { product, release } = traitsOf(settings);
  return [
    `${routine(settings)} oO0OoO0OoO0Oo ${product} is starting oO0OoO0OoO0Oo`,
    `${routine(settings)} ${product} version=${release}, bits=64, commit=${commitOf(settings)}, modified=0, pid=${pid}, just started`,
  ];
}

/** The entry for a note of the server, if it has one. */
export function entryFor(type: string, settings: Settings): string | null {
  if (type === 'clusterUp') return `${routine(settings)} Cluster state changed: ok`;
  if (type === 'clusterDown') return '# Cluster state changed: fail';
  return type === 'becameMaster'
    ? `* ${traitsOf(settings).roleWords.master.toUpperCase()} MODE enabled`
    : null;
}

export function startEntries(run: RunState, { index, settings }: Instance, isKnown: boolean): string[] {
  const { kind, port } = settings;
  const { state } = processAtIndex(run, index);
  const mode = `* Running mode=${kind === 'node' ? 'cluster' : kind === 'server' ? 'standalone' : kind}, port=${port}.`;
  if (kind === 'sentinel')
    return [mode, `${routine(settings)} Sentinel ID is ${(state as SentinelProcess).sentinel.myId}`];
  if (kind === 'server') return [mode];
  const found = isKnown ? 'Node configuration loaded' : 'No cluster configuration found';
  const id = `* ${found}, I'm ${run.texts[(state as NodeState).cluster.id]}`;
  return traitsOf(settings).logsRoutineAsNotice ? [mode, id] : [id, mode];
}

/** What the running server has to say since the last call. */
export function takeEntries(run: RunState, instance: Instance): readonly string[] {
  const { server } = processAtIndex(run, instance.index).state as ServerProcess;
  const entries = server.launched?.log.splice(0) ?? [];
  if (instance.isReady || server.persistence.loading !== null) return entries;
  instance.isReady = true;
  const ready = `* Ready to accept connections${traitsOf(server).logsRoutineAsNotice ? ' tcp' : ''}`;
  return instance.settings.kind === 'sentinel' ? entries : [...entries, ready];
}

export function farewell({ ending, settings }: Instance): readonly string[] {
  const { product, nameInCrash, release } = traitsOf(settings);
  if (ending === 'SEGV') return [`# ${nameInCrash} ${release} crashed by signal: 11`];
  const who = settings.kind === 'sentinel' ? 'Sentinel' : product;
  return ending === 'shutdown'
    ? [`${routine(settings)} User requested shutdown...`, `# ${who} is now ready to exit, bye bye...`]
    : [];
}
