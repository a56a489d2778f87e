// Why one replica won a failover, in Korean.
import type { ReplicaChoice } from '../../engine/record';
import type { SummaryOf } from '../chapters';
import { josa } from '../josa';
import { some } from './clauses';

const reasons: Readonly<Record<ReplicaChoice['why'], (node: string, rivals: string) => string>> = {
  offset: (node, rivals) => `${node}의 복제 오프셋이 ${rivals}보다 커서 데이터가 더 많았습니다.`,
  delay: (node, rivals) => `${rivals}도 데이터가 같았지만 ${node}의 무작위 대기 시간이 먼저 끝났습니다.`,
  nodeId: (_, rivals) => `${rivals}도 데이터가 같았습니다. 이때 Valkey에서는 노드 ID가 작은 쪽이 우선합니다.`,
  priority: (node, rivals) =>
    `${node}의 replica-priority가 ${rivals}보다 작았습니다. 값이 작을수록 우선합니다.`,
  priorityZero: (_, rivals) => `${josa(rivals, '은/는')} replica-priority가 0이라 승격 대상이 아닙니다.`,
  runId: (_, rivals) => `${rivals}도 우선순위와 오프셋이 같아 run ID가 작은 쪽을 골랐습니다.`,
};

export const whyChosen = ({ node, choice }: SummaryOf<'promoted' | 'chosen'>): string =>
  choice ? reasons[choice.why](node, some(choice.rivals)) : '';
