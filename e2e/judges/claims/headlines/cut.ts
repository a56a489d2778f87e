// The claims of "The link between n1 and n2 is cut".
import type { CutLine } from '../../../../src/i18n';
import type { Screen } from '../../screens';
import { riskClauses } from './cost';
import { isAllServed, isBlocked } from './truth';
import type { Clauses } from './truth';

export function cutClauses({ from, to, oneWay, more, served, atRisk }: CutLine, screen: Screen): Clauses {
  const { processes, paths } = screen.run.simulation.state;
  const clients = processes.filter(({ kind }) => !['node', 'server', 'sentinel'].includes(kind));
  const holds = (side: readonly string[], test: (name: string) => boolean): boolean =>
    side.length > 0 ? side.every(test) : clients.some(({ name }) => test(name));
  const isSevered = (a: string, b: string): boolean =>
    isBlocked(screen, a, b) && (oneWay || isBlocked(screen, b, a));
  const told = (from.length || 1) * (to.length || 1) * (oneWay ? 1 : 2);
  return {
    'these links are cut': holds(from, (a) => holds(to, (b) => isSevered(a, b))),
    'other links are cut': !more || paths.cuts.size > told,
    'it says whether requests fail': served === isAllServed(screen),
    ...riskClauses(atRisk, screen),
  };
}
