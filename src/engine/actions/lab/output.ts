// What a server of the lab prints, and where that goes. Source: SPEC L5; the serverLog calls of 7.0.15 at a start and an end.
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

export const greeting = (pid: number): string[] => [
  '# oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
  `# Redis version=7.0.15, bits=64, commit=00000000, modified=0, pid=${pid}, just started`,
];

export function startEntries(run: RunState, { index, settings }: Instance, isKnown: boolean): string[] {
  const { kind, port } = settings;
  const { state } = processAtIndex(run, index);
  const mode = `* Running mode=${kind === 'node' ? 'cluster' : kind === 'server' ? 'standalone' : kind}, port=${port}.`;
  if (kind === 'sentinel') return [mode, `# Sentinel ID is ${(state as SentinelProcess).sentinel.myId}`];
  if (kind === 'server') return [mode];
  const found = isKnown ? 'Node configuration loaded' : 'No cluster configuration found';
  return [`* ${found}, I'm ${run.texts[(state as NodeState).cluster.id]}`, mode];
}

/** What the running server has to say since the last call. */
export function takeEntries(run: RunState, instance: Instance): readonly string[] {
  const { server } = processAtIndex(run, instance.index).state as ServerProcess;
  const entries = server.launched?.log.splice(0) ?? [];
  if (instance.isReady || server.persistence.loading !== null) return entries;
  instance.isReady = true;
  return instance.settings.kind === 'sentinel' ? entries : [...entries, '* Ready to accept connections'];
}

export function farewell({ ending, settings }: Instance): readonly string[] {
  if (ending === 'SEGV') return ['# Redis 7.0.15 crashed by signal: 11'];
  const who = settings.kind === 'sentinel' ? 'Sentinel' : 'Redis';
  return ending === 'shutdown'
    ? ['# User requested shutdown...', `# ${who} is now ready to exit, bye bye...`]
    : [];
}
