// Why one replica won a failover, in English.
import type { ReplicaChoice } from '../../engine/record';
import type { SummaryOf } from '../chapters';
import { some } from './clauses';

const reasons: Readonly<Record<ReplicaChoice['why'], (node: string, rivals: string) => string>> = {
  offset: (node, rivals) => `${node} had more data than ${rivals}: its replication offset was higher.`,
  delay: (node, rivals) => `${rivals} had the same data, but the random delay of ${node} ended first.`,
  nodeId: (_, rivals) => `${rivals} had the same data. On Valkey, the lower node ID then goes first.`,
  priority: (node, rivals) => `${node} had a lower replica-priority than ${rivals}, and the lowest wins.`,
  priorityZero: (_, rivals) => `${rivals} had replica-priority 0, which means never.`,
  runId: (_, rivals) => `${rivals} had the same priority and offset, so the lower run ID decided.`,
};

export const whyChosen = ({ node, choice }: SummaryOf<'promoted' | 'chosen'>): string =>
  choice ? reasons[choice.why](node, some(choice.rivals)) : '';
