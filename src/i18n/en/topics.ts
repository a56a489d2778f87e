// The catalogue and the legend, in English.
import type { TopicTexts } from '../texts/panels/topics';
import { count } from './format';
import type { RoleNoun } from './roleNoun';

export const topics = (roleNoun: RoleNoun): TopicTexts => ({
  title: 'What do you want to see?',
  questions: {
    failover: `What happens when a ${roleNoun.master} dies?`,
    loss: 'Can a write get lost?',
    slots: 'Which server gets my key?',
    load: 'What if one server is too slow?',
    growth: 'How does a cluster grow?',
    partition: 'What if the network splits?',
    persistence: 'What survives a restart?',
    replication: 'What is a replica for?',
    sentinel: 'What does Sentinel do?',
    operations: 'What keeps a cluster running?',
  },
  next: (question) => `Next: ${question}`,
  nextQuestion: 'Next question',
  tour: 'The 3-minute tour',
  course: 'The course in order',
  counts: {
    lessons: (n) => count(n, 'lesson', 'lessons'),
    puzzles: (n) => count(n, 'puzzle', 'puzzles'),
    variants: (n) => count(n, 'variant', 'variants'),
  },
  puzzle: 'Puzzle',
  article: 'Article',
  sequenceSigns: {
    lane: 'A process. Time runs downwards.',
    dead: 'It is dead',
    message: 'A message',
    lost: 'A message that never arrives',
  },
  signs: {
    master: `A ${roleNoun.master}`,
    replica: 'A replica',
    dead: 'A dead server',
    sentinel: 'A sentinel',
    replication: `Replication, from ${roleNoun.master} to replica`,
    requests: 'Requests',
    failures: 'Requests that fail',
    cut: 'A cut in the network',
    arc: 'The slots of one shard',
    unserved: 'Slots that are not served',
    bar: 'The slots of one shard',
    key: 'One of your keys',
    squares: 'Many keys',
    load: 'How busy a server is',
    queue: 'Requests that wait',
    copied: 'Writes that others have too',
    onlyHere: 'Writes that are only here',
    missing: 'Writes that are not here yet',
    atRisk: 'Writes at risk',
    lost: 'Lost writes',
  },
});
