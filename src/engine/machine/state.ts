// The lab's machine in the state of a run. Plain data, so it is rewound with the rest. Source: SPEC L1 to L5 (ours).
import type { Config } from '../config';
import type { RunState } from '../kernel/state';
import type { Settings } from './conf';
import { createFiles } from './files';
import type { Files } from './files';
import type { Launch, Signal } from './system';

/** The most servers and sentinels in one deployment, and processes of any kind in the whole run. */
export const MAX_SERVERS = 100;
export const MAX_PROCESSES = 2000;

/** What a server knows of the files in its append-only directory. */
export interface AofFiles {
  /** The numbers in the names of the base and of the incremental file, or 0 before the first one. */
  baseSeq: number;
  incrSeq: number;
  /** The snapshot in the base. */
  base: object | null;
  /** The snapshot that the latest rewrite writes. */
  nextBase: object | null;
  /** How many appended bytes the incremental file had when it was last brought up to date. */
  flushedBytes: number;
  /** `loaded`: the server has started from these files, and is about to append to them. */
  state: 'loaded' | 'open' | 'closed';
}

/** A server or sentinel in its latest life. */
export interface Instance {
  /** The index of its process in the run. */
  readonly index: number;
  readonly pid: number;
  readonly launch: Launch;
  readonly settings: Settings;
  /** The process that hears of its log and its end, or null. */
  readonly parent: number | null;
  readonly startedAt: number;
  /** How many entries of its process's log have been printed. */
  logged: number;
  readonly aof: AofFiles;
  /** How it is about to end by itself, or the signal that ends it. */
  ending: 'shutdown' | 'failure' | Signal;
  hasEnded: boolean;
  /** When it was last sent a signal to end, in µs. A busy server handles that a little later. */
  signalledAt?: number;
  /** What it had saved when its files were written last. */
  readonly written: Record<'rdb' | 'aof' | 'nodes' | 'conf', object | null>;
}

export interface Machine {
  readonly files: Files;
  /** The servers and sentinels of the present deployment. */
  instances: Instance[];
  /** L11. The latest settings of each server without a cluster, by its port. They outlast its deployment. */
  readonly plainServers: Map<number, Settings>;
  nextPid: number;
  /** L4. The configuration as it follows the servers. */
  followed: { readonly immutable: true; readonly config: Config };
}

export const createMachine = (config: Config): Machine => ({
  files: createFiles(config.version),
  instances: [],
  plainServers: new Map(),
  nextPid: 1001,
  followed: { immutable: true, config },
});

/** Returns the lab's machine, or null in any other world. */
export const machineOf = (run: RunState): Machine | null => run.machine as Machine | null;

/** L4. Returns the present configuration of a run that began with `config`. */
export const configNow = (run: RunState, config: Config): Config =>
  machineOf(run)?.followed.config ?? (run.changed?.config as Config | undefined) ?? config;
