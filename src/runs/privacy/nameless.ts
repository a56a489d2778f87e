// A run without the names and addresses of somebody's own servers. Config and actions are renamed field by field.
// Boundary: passwords/ replaces passwords, in any world. The result is another run, whose hash the caller computes.
import { aliasesOf } from './aliases.ts';
import type { Aliases } from './aliases.ts';
import { rowOf } from '../../engine/actions/fields.ts';
import type { Field } from '../../engine/actions/fields.ts';
import type { Config } from '../../engine/config.ts';
import { isSentinelName, isZoneName } from '../../engine/names.ts';
import type { Action, TimedAction } from '../../engine/record.ts';
import type { PlacedServer } from '../../engine/servers.ts';
import { print, revive } from '../timeline/branches.ts';
import { typedHiding } from './namelessWords.ts';
import type { OwnIds, TypedHiding } from './namelessWords.ts';
import { isNumberedZone, isOwn } from './privateNames.ts';
import type { SharedBranches, SharedRun } from '../share/run.ts';

const BUS_OFFSET = 10_000;

/**
 * Returns the run with aliases for its private names. Any id in a command that is not among `ownIds` may be
 * that of a real server, and is replaced.
 */
export function nameless(run: SharedRun, ownIds: OwnIds = new Set()): SharedRun {
  const aliases = aliasesOf([...run.config.servers, ...(run.beside?.config.servers ?? [])]);
  const hide = (one: SharedRun): SharedRun => (isOwn(one) ? hideRun(one, aliases, ownIds) : one);
  return { ...hide(run), ...(run.beside && { beside: hide(run.beside) }) };
}

/** Counts every node id as the simulation's own. An id is random, and names nothing. */
export const ALL_IDS: OwnIds = { has: () => true };

/** Replaces the private names of one world, always by the same aliases. */
export interface NameHider extends TypedHiding {
  readonly config: Config;
  /** Returns the alias of a process, of another connection to it (cache-0#2), or of a zone. */
  process(name: string): string;
  ip(ip: string): string;
  action(action: Action): Action;
}

export function createHider(config: Config, ownIds: OwnIds, aliases = aliasesOf(config.servers)): NameHider {
  const names = new Set(config.servers.map(({ name }) => name));
  const hider: NameHider = {
    ...typedHiding(config, aliases, ownIds),
    config: hideConfig(config, aliases),
    ip: (ip) => aliases.ip(ip),
    process(id) {
      const [name = '', connection] = id.split('#');
      if (names.has(name)) return aliases.name(name) + (connection ? `#${connection}` : '');
      return isZoneName(id) && !isNumberedZone(id) ? `zone-${aliases.zone(id.replace(/^zone-/, ''))}` : id;
    },
    action: (action) => hideAction(action, hider),
  };
  return hider;
}

function hideRun(run: SharedRun, aliases: Aliases, ownIds: OwnIds): SharedRun {
  const { rules, config, seed, timeline, at, end, view, branches } = run;
  const names = new Set(config.servers.map(({ name }) => name));
  const hiding = createHider(config, ownIds, aliases);
  // What real servers said on the bus has their addresses in its bytes.
  const hideTimed = (timed: TimedAction): TimedAction[] =>
    timed.action.type === 'bus' ? [] : [{ at: timed.at, action: hiding.action(timed.action) }];
  const selection = view.selection ?? '';
  const { as = '', ...shown } = view;
  return {
    rules,
    seed,
    at,
    hash: null,
    ...(end !== undefined && { end }), // marks are free text, so they go
    config: hiding.config,
    timeline: timeline.flatMap(hideTimed),
    ...(branches && { branches: hideBranches(branches, hideTimed) }),
    view: {
      ...shown,
      selection: names.has(selection) ? aliases.name(selection) : null,
      ...(names.has(as) && { as: aliases.name(as) }),
    },
  };
}

/**
 * Returns the branches with `hide` applied to each action, which may also remove it. Their names and marks are
 * free text, so they go.
 */
function hideBranches(branches: SharedBranches, hide: (timed: TimedAction) => TimedAction[]): SharedBranches {
  const { current, given, compared, end } = branches;
  const { all } = revive(branches);
  const hidden = new Map(branches.all.flatMap(({ own }) => own).map((timed) => [timed, hide(timed)]));
  const hideAll = (actions: readonly TimedAction[] = []) =>
    actions.flatMap((timed) => hidden.get(timed) ?? []);
  const renamed = all.map((branch) => ({
    ...branch,
    name: '',
    shared: hideAll(branch.actions.slice(0, branch.shared)).length,
    actions: hideAll(branch.actions),
  }));
  const givenCount = hideAll(all[0]?.actions.slice(0, given)).length;
  return { current, given: givenCount, compared, end, all: print({ all: renamed }) };
}

function hideConfig(config: Config, aliases: Aliases): Config {
  const hideSettings = (settings: Config['parameters']) => aliases.settings(settings, (password) => password);
  const hideServer = (server: PlacedServer): PlacedServer => {
    const { name, ip, port: own, bus: _, master, slots, epoch, zone, host, parameters, ...rest } = server;
    const { unlinked, full, version, ...unhandled } = rest;
    unhandled satisfies Record<string, never>; // the compiler asks about each new field
    const port = aliases.port(own, isSentinelName(name));
    return {
      name: aliases.name(name),
      ip: aliases.ip(ip),
      port,
      bus: port + BUS_OFFSET,
      master: master && aliases.name(master),
      slots,
      epoch,
      ...aliases.place({ host, zone }),
      parameters: hideSettings(parameters),
      ...(unlinked !== undefined && { unlinked }),
      ...(full !== undefined && { full }),
      ...(version !== undefined && { version }),
    };
  };
  const { ip, parameters, servers } = config;
  return {
    ...config,
    ip: aliases.ip(ip),
    parameters: hideSettings(parameters),
    servers: servers.map(hideServer),
  };
}

/** Returns an action with aliases in its values. The table of actions says what each value is. */
function hideAction(action: Action, hiding: NameHider): Action {
  const takes = rowOf(action)?.takes ?? {};
  const values = Object.entries(action).map(([name, value]) => {
    const kind = takes[name]?.kind;
    return [
      name,
      kind && value !== undefined ? hideValue(kind, value, action.type === 'operate', hiding) : value,
    ];
  });
  return Object.fromEntries(values) as Action;
}

function hideValue(kind: Field['kind'], value: unknown, isOperator: boolean, hiding: NameHider): unknown {
  switch (kind) {
    case 'process':
      return hiding.process(value as string);
    case 'side':
      return (value as readonly string[]).map((name) => hiding.process(name));
    case 'address':
      return hiding.ip(value as string);
    case 'argv':
    case 'answers':
      return hiding.words(value as readonly string[], isOperator);
    case 'line':
    case 'quoted':
      return hiding.line(value as string);
    case 'packet':
      return '';
    case 'integer':
    case 'number':
    case 'fraction':
    case 'flag':
    case 'no':
    case 'word':
    case 'words':
      return value;
  }
}
