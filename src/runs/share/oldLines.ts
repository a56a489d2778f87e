// Makes the settings and typed lines of a run from an earlier release do what they did then. Source: SPEC T19.
// Boundary: the mark is part of the action, so it is shared again with it. Lines that are typed later have none.
import type { Config } from '../../engine/config';
import type { Action } from '../../engine/record';
import type { Script, Triple } from '../transcript/script';

/** The latest rules number (`RULES`) with which the simulated shell changed what a typed line does. */
export const LATEST_SHELL_RULES = 8;

/**
 * Returns a `type` action from an older run with `shellRules` set to that run's rules number, so that the
 * shell acts as it did then. Other actions stay as they are. The shell is the same under rules 2 to 4.
 */
export function asTypedUnder(rules: number, action: Action): Action {
  if (action.type !== 'type' || action.shellRules !== undefined || rules >= LATEST_SHELL_RULES) return action;
  return { ...action, shellRules: Math.max(4, rules) };
}

/**
 * Returns the config with which a run of an older rules number behaves as it did then. Before rules 6, the
 * clients of a cluster read from masters, whatever `read-from` said.
 */
export const asConfiguredUnder = (rules: number, config: Config): Config =>
  rules < 6 && config.deployment === 'cluster' ? { ...config, 'read-from': 'master' } : config;

/**
 * Returns `script` as it would have begun a stored run: with that run's seed, and with the `shellRules` of
 * its first typed line.
 */
export function asBegunIn({ seed, timeline }: Pick<Triple, 'seed' | 'timeline'>, script: Script): Script {
  const rules = timeline.map(({ action }) => action).find((action) => action.type === 'type')?.shellRules;
  const { config } = script.world;
  const lines = script.lines.map((line) => {
    const { statement } = line;
    if (rules === undefined || !statement || !('action' in statement)) return line;
    return { ...line, statement: { ...statement, action: asTypedUnder(rules, statement.action) } };
  });
  return { ...script, world: { config, seed }, lines };
}
