// Makes the settings and typed lines of a run from an earlier release do what they did then. Source: SPEC T19.
// Boundary: the mark is part of the action, so it is shared again with it. Lines that are typed later have none.
import type { Config } from '../../engine/config';
import type { Action } from '../../engine/record';
import type { Script, Triple } from '../transcript/script';

/** Rules 5 run lines that were refused before. Rules 6 added only to the lab's logs and hints. */
export function asTypedUnder(rules: number, { lab }: Config, action: Action): Action {
  if (action.type !== 'type' || action.shellRules !== undefined || rules > (lab ? 5 : 4)) return action;
  return { ...action, shellRules: Math.max(4, rules) };
}

/** Before rules 6, the clients of a cluster read from masters, whatever `read-from` said. */
export const asConfiguredUnder = (rules: number, config: Config): Config =>
  rules < 6 && config.deployment === 'cluster' ? { ...config, 'read-from': 'master' } : config;

/** The transcript as that run would have begun with it: with its seed, and the shell of its first typed line. */
export function asBegunIn({ seed, timeline }: Pick<Triple, 'seed' | 'timeline'>, script: Script): Script {
  const rules = timeline.map(({ action }) => action).find((action) => action.type === 'type')?.shellRules;
  const { config } = script.world;
  const lines = script.lines.map((line) => {
    const { statement } = line;
    if (rules === undefined || !statement || !('action' in statement)) return line;
    return { ...line, statement: { ...statement, action: asTypedUnder(rules, config, statement.action) } };
  });
  return { ...script, world: { config, seed }, lines };
}
