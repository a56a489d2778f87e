// The finding for a master without keys beside a stopped server, and the remedies that have to wait for it.
// Boundary: verdict/emptySuccessors.ts finds such masters.
import { emptySuccessorsIn } from '../verdict/emptySuccessors';
import type { Finding, FindingType } from './types';
import type { Rule } from './rules';

export const emptySuccessors: Rule = ({ model, layout, isCluster }) =>
  emptySuccessorsIn(model, layout).map((found) => ({
    type: 'emptySuccessor',
    severity: 'risk',
    ...found,
    isCluster,
    commands: [],
  }));

/** The remedies of these findings start a stopped server, or restart the master. */
const starting: ReadonlySet<FindingType> = new Set<FindingType>([
  'noReplica',
  'replicaDown',
  'emptyMaster',
  'cannotCopy',
  'fewerThanMinReplicas',
  'noSpareReplica',
]);

export const afterEmptySuccessor = (found: readonly Finding[]): readonly Finding[] =>
  found.some(({ type }) => type === 'emptySuccessor')
    ? found.map((one) => (starting.has(one.type) ? { ...one, commands: [], awaitsLastCopy: true } : one))
    : found;
