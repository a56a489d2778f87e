// Chooses what follows a scenario: the one that continues its story, or the next question of the catalogue that
// the run has not answered. Pure.
import type { Note } from '../../engine/record';
import { presetNamed } from '../../runs/share/presets';
import type { PresetName } from '../../runs/share/presets';
import { topicAfter } from '../../runs/share/topics';
import type { Topic, TopicName } from '../../runs/share/topics';
import { isPromotion } from '../../story/state/facts';
import { guideOf } from '../../story/state/guide';

type NoteTest = (note: Note) => boolean;

const isOfType =
  (...types: readonly Note['type'][]): NoteTest =>
  ({ type }) =>
    types.includes(type);

/** The notes that answer a topic's question, in the order in which they must occur. */
const answers: Readonly<Partial<Record<TopicName, readonly NoteTest[]>>> = {
  failover: [isOfType('killed', 'unplugged'), isPromotion],
  loss: [isOfType('writeLost')],
  growth: [(note) => note.type === 'command' && note.argv[0] === 'scale-out'],
  partition: [isOfType('cut'), isPromotion],
  persistence: [
    isOfType('restarted'),
    (note) => note.type === 'writeLost' && ['unsynced', 'emptyMaster'].includes(note.why),
  ],
  replication: [isOfType('killed', 'unplugged'), isPromotion],
  sentinel: [isOfType('+switch-master')],
};

function isAnswered(topic: TopicName, notes: readonly Note[]): boolean {
  const steps = answers[topic];
  let found = 0;
  for (const note of notes) if (steps?.[found]?.(note)) found++;
  return found === steps?.length;
}

/** Returns the first topic after the scenario's own whose question these notes do not answer. */
export function nextTopic(preset: string | null, notes: readonly Note[]): Topic {
  let topic = topicAfter(preset);
  while (isAnswered(topic.name, notes)) topic = topicAfter(topic.scenario);
  return topic;
}

/** Returns the scenario that continues this one's story, or null. */
export const nextScenario = (preset: string | null): PresetName | null =>
  presetNamed(guideOf(preset)?.next ?? '')?.name ?? null;
