// The catalogue: each topic with its scenarios, lessons and article. The order is that of "next question". Boundary: i18n has the questions.
import type { PresetName } from './preset';

interface TopicRow {
  readonly name: string;
  /** The card plays the first. */
  readonly scenarios: readonly [PresetName, ...PresetName[]];
  /** With puzzles and cases. */
  readonly lessons: readonly string[];
  /** Its folder in `example/`. */
  readonly article?: '' | 'cluster/';
}

const rows = [
  {
    name: 'failover',
    scenarios: ['three-masters', 'six-masters-two-replicas', 'smallest', 'zones'],
    lessons: ['failover', 'gossip', 'puzzle-stop', 'puzzle-depose', 'puzzle-hurry'],
  },
  {
    name: 'loss',
    scenarios: ['lagging-replica', 'min-replicas'],
    lessons: ['lost', 'lock', 'puzzle-lose', 'puzzle-copies'],
    article: '',
  },
  { name: 'slots', scenarios: ['hash-tags'], lessons: ['slots', 'moved'], article: 'cluster/' },
  {
    name: 'load',
    scenarios: ['too-busy', 'too-big', 'hot-key'],
    lessons: ['scaling', 'puzzle-hot', 'puzzle-rush'],
    article: 'cluster/',
  },
  {
    name: 'growth',
    scenarios: ['scale-out', 'reshard', 'atomic-migration', 'grow', 'lab'],
    lessons: ['build', 'growing'],
  },
  { name: 'partition', scenarios: ['partition'], lessons: ['majority', 'partition'] },
  {
    name: 'persistence',
    scenarios: ['alone-rdb', 'alone', 'alone-aof'],
    lessons: ['alone', 'puzzle-wipe'],
    article: '',
  },
  { name: 'replication', scenarios: ['replicas', 'stale-reads', 'chain'], lessons: ['replica'] },
  { name: 'resync', scenarios: ['catching-up'], lessons: ['catching-up'] },
  {
    name: 'sentinel',
    scenarios: ['sentinel', 'too-few-sentinels', 'sentinel-zones'],
    lessons: ['sentinels', 'puzzle-quorum'],
  },
  {
    name: 'splitBrain',
    scenarios: ['split-brain', 'split-brain-limited'],
    lessons: ['partition', 'puzzle-split'],
    article: '',
  },
  {
    name: 'operations',
    scenarios: ['spare-replica', 'upgrade'],
    lessons: ['spare', 'upgrade', 'night', 'case-night', 'case-change', 'case-outage'],
  },
] as const satisfies readonly TopicRow[];

export type TopicName = (typeof rows)[number]['name'];
export type Topic = TopicRow & { readonly name: TopicName };
export const topics: readonly Topic[] = rows;

/** After the last one, and after a world that is no scenario, comes the first. */
export const topicAfter = (scenario: string | null): Topic =>
  topics[topics.findIndex(({ scenarios }) => scenarios.some((name) => name === scenario)) + 1] ?? rows[0];

export const articlePath = (folder: string, language: string): string =>
  `example/${language === 'en' ? '' : `${language}/`}${folder}`;
