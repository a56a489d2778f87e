// Whether a transcript gives the same timeline under other settings. It then need not be carried out again. Pure.
import type { Config } from '../../engine/config';
import { MASTER_OF } from './processes';
import type { Line, Script } from './script';

/** Neither its instant nor its action depends on how the run goes. */
function isFixed({ statement, text }: Line): boolean {
  if (!statement) return true;
  switch (statement.type) {
    case 'world':
    case 'runUntil':
      return true;
    case 'runFor':
      return statement.longest === undefined;
    case 'runUntilNote':
      return false;
    case 'act':
    case 'actAt':
      return !['command', 'operate'].includes(statement.action.type) && !text.includes(MASTER_OF);
  }
}

/** With other processes, an action may be refused. */
const processesOf = ({ masters, replicas, spares, sentinels, zones, rate }: Config): string =>
  [masters, replicas, spares, sentinels, zones, rate > 0].join();

/** `before` is the configuration with which the same lines have been carried out. */
export const hasSameTimeline = ({ lines, world }: Script, before: Config): boolean =>
  lines.every(isFixed) && processesOf(world.config) === processesOf(before);
