// The headline on which a topic's main scenario ends. It answers the topic's question, where the usual one
// would only say how things stand. Pure.
import type { TopicAnswers } from '../../i18n/texts/panels/topics.ts';
import { scenarioNamed } from '../../runs/scenarios/index.ts';
import type { TopicName } from '../../runs/scenarios/scenario.ts';
import { remedyAttemptOf } from '../chapters/remedies.ts';
import type { Fact } from '../facts/fact.ts';
import { latestNoteOfType } from '../state/facts.ts';
import type { RunFacts } from '../state/facts.ts';

function topicOf({ run }: RunFacts): TopicName | null {
  const scenario = scenarioNamed(run.preset);
  return scenario?.isMain ? scenario.topic : null;
}

/** Whether the lost writes are the answer, and so come before the promotion that has lost them. */
export const isAnsweredByLoss = (lead: Fact | undefined, facts: RunFacts): boolean =>
  topicOf(facts) === 'loss' && lead?.kind === 'situation' && lead.data.data.type === 'promoted';

/** Returns the headline that answers the topic's question, or null if the leading fact is no such answer. */
export function topicAnswerOf(lead: Fact, facts: RunFacts, answers: TopicAnswers): string | null {
  const topic = topicOf(facts);
  if (!topic || lead.kind !== 'situation') return null;
  const { source, data } = lead.data;
  const { notes, run } = facts;
  if (source === 'slotless' && data.type === 'promoted' && !data.overlaps) {
    const isBySentinels = latestNoteOfType(notes, '+promoted-slave')?.about === data.node;
    if (topic === 'sentinel' && isBySentinels) return answers.sentinel(data.node);
    const hasCopy = data.lost + data.keysLost + data.atRisk === 0;
    if (topic === 'replication' && hasCopy) return answers.replication(data.node);
  }
  if (source === 'cluster' && data.type === 'follows' && data.left && topic === 'operations')
    return answers.operations(data.node, data.master);
  if (data.type !== 'balanced' || data.cured !== 'overload') return null;
  const attempt = notes.findLast(({ context }) => context?.shortage);
  const remedy = attempt && remedyAttemptOf(attempt, notes, run.config)?.remedy;
  if (topic === 'load' && remedy === 'faster') return answers.load;
  const hasGrown = remedy === 'master' && data.masters.length > run.config.masters;
  return topic === 'growth' && hasGrown ? answers.growth : null;
}
