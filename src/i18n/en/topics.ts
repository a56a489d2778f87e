// The catalogue, in English.
import type { TopicTexts } from '../texts/panels/topics.ts';
import { count } from './format.ts';
import type { RoleNoun } from './roleNoun.ts';

export const topics = (roleNoun: RoleNoun): TopicTexts => ({
  title: 'What do you want to see?',
  questions: {
    failover: `What happens when a ${roleNoun.master} dies?`,
    cache: 'What if my cache dies?',
    app: 'Does my app survive a failover?',
    loss: 'Can a write get lost?',
    slots: 'Which server gets my key?',
    load: 'What if a server is slow or full?',
    growth: 'How does a cluster grow?',
    partition: 'What if the network splits?',
    persistence: 'What survives a restart?',
    replication: 'What is a replica for?',
    sentinel: 'What does Sentinel do?',
    operations: 'What keeps a cluster running?',
  },
  answers: {
    load: 'A faster server keeps up again',
    growth: `A new ${roleNoun.master} took its share of the slots`,
    replication: (heir) => `The replica ${heir} had a copy, and took over`,
    sentinel: (heir) => `The sentinels made ${heir} the new ${roleNoun.master}`,
    operations: (replica, master) => `The spare replica ${replica} now protects ${master}`,
  },
  next: (question) => `Next: ${question}`,
  nextQuestion: 'Next question',
  lastQuestion: 'That was the last question',
  tour: 'The 3-minute tour',
  sentinelOrCluster: 'Sentinel or Cluster?',
  designYourOwn: 'Design your own',
  course: 'The course in order',
  counts: {
    lessons: (n) => count(n, 'lesson', 'lessons'),
    puzzles: (n) => count(n, 'puzzle', 'puzzles'),
    variants: (n) => count(n, 'variant', 'variants'),
  },
  puzzle: 'Puzzle',
  article: 'Article',
});
