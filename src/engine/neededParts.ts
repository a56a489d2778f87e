// Foresees which optional parts a world or an action needs, so that they can be loaded before it runs.
// Boundary: a part that is forgotten here costs a replay of the run, and never changes it.
import type { Job } from './actions/ranges.ts';
import { administrationNames } from './cluster/commands/table.ts';
import { migrationSubcommands } from './cluster/migration/hooks.ts';
import type { Config } from './config.ts';
import type { PartName } from './kernel/optional.ts';
import { isTerminalName } from './names.ts';
import type { Action } from './record.ts';
import { partOfCommand } from './server/commands/every.ts';

/** The other optional parts that each part may need. A shell or a real client can send any command. */
const usedBy: Readonly<Record<PartName, readonly PartName[]>> = {
  commands: [],
  queries: [],
  views: [],
  application: ['commands'],
  lua: ['commands'],
  migration: ['commands'],
  sentinel: ['commands'],
  operator: ['migration', 'commands'],
  shell: ['operator', 'migration', 'lua', 'commands'],
  bridge: ['migration', 'lua', 'commands'],
};

/** Returns a part together with the parts that it may use. */
export const withUsedParts = (part: PartName): readonly PartName[] => [part, ...usedBy[part]];

const partsOfJob = (job: Job = 'none'): readonly PartName[] =>
  job === 'none' ? [] : withUsedParts('application');

export function partsOfWorld({ lab, deployment, app }: Config): readonly PartName[] {
  if (lab) return ['sentinel', ...withUsedParts('shell'), ...partsOfJob(app)];
  return [...(deployment === 'sentinel' ? withUsedParts('sentinel') : []), ...partsOfJob(app)];
}

function partsOfCommand([first = '', second = '']: readonly string[]): readonly PartName[] {
  const name = first.toLowerCase();
  const isMigrating = migrationSubcommands.some((each) => each.name === second.toLowerCase());
  if (name === 'trimslots' || (name === 'cluster' && isMigrating)) return withUsedParts('migration');
  if (name === 'cluster') return administrationNames.includes(second.toLowerCase()) ? ['commands'] : [];
  const part = partOfCommand(name);
  return part === null ? [] : withUsedParts(part);
}

export function partsOfAction(action: Action): readonly PartName[] {
  if (action.type === 'command') return partsOfCommand(action.argv);
  if (action.type === 'workload') return partsOfJob(action.app);
  if (action.type === 'add') return action.sentinels === undefined ? [] : withUsedParts('sentinel');
  if (action.type === 'operate')
    return [...withUsedParts('operator'), ...(action.argv[0] === 'call' ? withUsedParts('lua') : [])];
  if (action.type === 'socket' || action.type === 'bus') return withUsedParts('bridge');
  if (action.type === 'interrupt') return isTerminalName(action.id) ? withUsedParts('shell') : [];
  return ['type', 'save', 'hangup'].includes(action.type) ? withUsedParts('shell') : [];
}
