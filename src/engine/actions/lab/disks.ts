// A server's disk as files of the machine: what it saves is written there, and a start reads what is there. Source: SPEC L3.
// Boundary: a data file holds the saved data itself, and its text is only for people. So an edited one cannot be loaded.
import type { NodeState, NodesConf } from '../../cluster/cluster';
import { confText } from '../../cluster/reports';
import { processAtIndex } from '../../kernel/state';
import type { RunState } from '../../kernel/state';
import type { Instant } from '../../kernel/time';
import { valueIn } from '../../machine/conf';
import type { Settings } from '../../machine/conf';
import { makeDirectory, put, readFile, remove, resolvePath, writeFile } from '../../machine/files';
import type { Files } from '../../machine/files';
import type { Instance } from '../../machine/state';
import type { SentinelProcess } from '../../sentinel';
import { rewritten } from '../../sentinel/rewrite';
import type { Setting } from '../../sentinel/rewrite';
import type { Parameters, ServerProcess } from '../../server';
import { hashOf, knowsDatabaseRule, userLineOf } from '../../server/config/file';
import { defaultsOf, definitionsOf, printValue } from '../../server/config/parameters';
import { createDatabase, keysIn } from '../../server/keyspace/dataset';
import { diskAt } from '../../server/persistence/disk';
import type { AppendOnlyFile, Disk, RdbFile } from '../../server/persistence/shapes';
import { represent } from '../../server/quoting';
import { readsFormat, traitsOf } from '../../versions';

/** Valkey's own formats begin here, and have another signature. */
const FIRST_OF_VALKEY = 80;

function rdbText(format: number): string {
  const header = format < FIRST_OF_VALKEY ? `REDIS00${format}` : `VALKEY0${format}`;
  return `${header} (binary data)\n`;
}

const WRONG_SIGNATURE = '# Wrong signature trying to load DB from file';

export const pathOf = (settings: Settings, parameter: string): string =>
  resolvePath(settings.dir, valueIn(settings, parameter));

const aofPath = (settings: Settings, suffix: string): string =>
  `${pathOf(settings, 'appenddirname')}/${valueIn(settings, 'appendfilename')}.${suffix}`;

const store = (files: Files, path: string, text: string, holds: object): unknown =>
  put(files, path, { immutable: true, kind: 'file', text, holds });

/** Writes what the server has saved since the last call. */
export function writeSaved(run: RunState, files: Files, instance: Instance): void {
  const { settings, written } = instance;
  const { state } = processAtIndex(run, instance.index);
  const { persistence, configFile } = (state as ServerProcess).server;
  const { rdb, aof } = diskAt(persistence.disk, run.now as Instant);
  const isNew = <T extends object>(file: keyof Instance['written'], now: T | null): now is T => {
    const before = written[file];
    written[file] = now;
    return now !== null && now !== before;
  };
  if (settings.kind === 'sentinel') {
    const { file } = (state as SentinelProcess).sentinel;
    if (isNew('conf', file) && settings.confPath !== null) writeFile(files, settings.confPath, file.text);
    return;
  }
  if (isNew('rdb', rdb)) store(files, pathOf(settings, 'dbfilename'), rdbText(rdb.format), rdb);
  const isOpened = !instance.hasAof && persistence.aof.state === 'on';
  if (isNew('aof', aof) || isOpened) writeAof(files, instance, aof);
  if (isNew('conf', configFile)) rewriteConf(files, settings, configFile.parameters);
  if (settings.kind !== 'node') return;
  const { conf } = (state as NodeState).cluster;
  if (!isNew('nodes', conf)) return;
  const text = confText(state as NodeState, { textOf: (interned) => run.texts[interned] ?? '' });
  store(files, pathOf(settings, 'cluster-config-file'), text, conf);
}

/** The manifest holds the data. What is appended to a file that was removed meanwhile is lost. */
function writeAof(files: Files, instance: Instance, aof: AppendOnlyFile | null): void {
  const { settings } = instance;
  const manifest = aofPath(settings, 'manifest');
  if (instance.hasAof && !files.has(manifest)) return;
  instance.hasAof = true;
  const name = valueIn(settings, 'appendfilename');
  const text = `file ${name}.1.base.rdb seq 1 type b\nfile ${name}.1.incr.aof seq 1 type i\n`;
  makeDirectory(files, pathOf(settings, 'appenddirname'));
  writeFile(files, aofPath(settings, '1.base.rdb'), rdbText(aof?.format || traitsOf(settings).rdbFormat));
  writeFile(files, aofPath(settings, '1.incr.aof'), '(the lab does not show the appended commands)\n');
  if (aof === null) writeFile(files, manifest, text);
  else store(files, manifest, text, aof);
}

const bare: readonly string[] = [
  'save',
  'replicaof',
  'bind',
  'client-output-buffer-limit',
  'oom-score-adj-values',
];

/** X4. CONFIG REWRITE. */
function rewriteConf(files: Files, { confPath, version }: Settings, parameters: Parameters): void {
  if (confPath === null) return;
  const lineOf = (name: string, value: string): string => {
    const isBare =
      /^[\w.:-]+$/.test(value) || (value !== '' && (bare.includes(name) || name.startsWith('latency-')));
    return `${name} ${isBare ? value : represent(value)}`;
  };
  const settings = [...definitionsOf(version)].flatMap(([name, { alias = name, writesAlias }]): Setting[] => {
    const [option, other] = writesAlias ? [alias, name] : [name, alias];
    const value = parameters[name];
    const isUsual = value === defaultsOf(version)[name];
    const own = name === 'replicaof' && isUsual ? {} : { line: lineOf(option, printValue(value)), isUsual };
    return [{ option, ...own }, { option: other }];
  });
  const kept = Object.entries(parameters.kept).map(([option, value]) => ({
    option,
    line: lineOf(option, value),
  }));
  // U5. Only the line that another version refuses.
  const user = knowsDatabaseRule(version)
    ? [{ option: 'user', line: userLineOf(version, hashOf(parameters.requirepass)) }]
    : [];
  const old = readFile(files, confPath);
  writeFile(
    files,
    confPath,
    rewritten('text' in old ? old.text : '', [...kept, ...settings, ...user], version),
  );
}

export interface Saved {
  readonly disk: Disk;
  readonly nodes: NodesConf | null;
}

/** What a server with these settings finds, or the entry of its log with which it gives up. */
export function readSaved(files: Files, settings: Settings): Saved | string {
  const held = (path: string, field: string): object | 'unreadable' | null => {
    const entry = files.get(path);
    if (entry === undefined || (entry.kind === 'file' && entry.text === '')) return null;
    return entry.kind === 'file' && entry.holds && field in entry.holds ? entry.holds : 'unreadable';
  };
  const { kind, parameters } = settings;
  const nodes = kind === 'node' ? held(pathOf(settings, 'cluster-config-file'), 'table') : null;
  const rdb = kind === 'sentinel' ? null : held(pathOf(settings, 'dbfilename'), 'keys');
  const aof = kind === 'sentinel' ? null : held(aofPath(settings, 'manifest'), 'baseKeys');
  if (nodes === 'unreadable')
    return '# The lab cannot read a cluster config file that was edited. Remove it.';
  if (rdb === 'unreadable' && !parameters.appendonly) return WRONG_SIGNATURE;
  const count = kind === 'node' ? 1 : parameters.databases;
  const [snapshot, log] = [rdb, aof].map((file) => (typeof file === 'string' ? null : file));
  const disk = { rdb: snapshot as RdbFile | null, aof: log as AppendOnlyFile | null };
  const loaded = parameters.appendonly ? disk.aof : disk.rdb;
  if (loaded && !readsFormat(settings, loaded.format))
    return loaded.format < FIRST_OF_VALKEY
      ? `# Can't handle RDB format version ${loaded.format}`
      : WRONG_SIGNATURE;
  if (loaded?.dataset.databases.slice(count).some((database) => keysIn(database) > 0))
    return `# FATAL: Data file was created with a ${traitsOf(settings).product} server configured to handle more than ${count} databases. Exiting`;
  return {
    disk: { immutable: true, rdb: fitted(disk.rdb, count), aof: fitted(disk.aof, count), orphan: null },
    nodes: nodes as NodesConf | null,
  };
}

/** The file of a server that had another number of databases. */
function fitted<F extends RdbFile | AppendOnlyFile>(file: F | null, count: number): F | null {
  if (file === null || file.dataset.databases.length === count) return file;
  const databases = Array.from({ length: count }, (_, at) => file.dataset.databases[at] ?? createDatabase());
  return { ...file, dataset: { databases } };
}

/** D13. */
export function removeSaved(files: Files, settings: Settings): void {
  const { kind, confPath } = settings;
  if (kind !== 'sentinel') {
    for (const parameter of ['dbfilename', 'appenddirname', 'cluster-config-file'])
      remove(files, pathOf(settings, parameter), parameter === 'appenddirname');
  } else if (confPath !== null) {
    const read = readFile(files, confPath);
    const learned = /^sentinel (?:myid|known-\w+|(?:current|config|leader)-epoch) .*\n/gm;
    if ('text' in read) writeFile(files, confPath, read.text.replace(learned, ''));
  }
}
