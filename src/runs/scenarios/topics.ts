// Lists the catalogue's topics, each a question about Redis with its scenarios and lessons. The button that opens
// the next topic follows this order. A scenario names its topic in its own definition.
// Boundary: the texts of the questions are in i18n.
import { scenarioNamed, scenarioNames, scenarios } from './index.ts';
import type { PresetName } from './index.ts';
import type { TopicName } from './scenario.ts';

export type { TopicName };

interface TopicRow {
  /** The names of its lessons, puzzles and cases. */
  readonly lessons: readonly string[];
  /** The folder of its article in `example/`. */
  readonly article?: '' | 'cluster/';
}

export interface Topic extends TopicRow {
  readonly name: TopicName;
  /** The scenario that the topic's card shows and opens. */
  readonly scenario: PresetName;
  /** The topic's other scenarios. */
  readonly variants: readonly PresetName[];
}

const rows: Readonly<Record<TopicName, TopicRow>> = {
  failover: { lessons: ['failover', 'gossip', 'puzzle-stop', 'puzzle-depose', 'puzzle-hurry'] },
  cache: { lessons: ['cache'] },
  app: { lessons: ['orders', 'shop'] },
  loss: { lessons: ['lost', 'lock', 'puzzle-lose', 'puzzle-copies'], article: '' },
  slots: { lessons: ['slots', 'moved'], article: 'cluster/' },
  load: { lessons: ['scaling', 'puzzle-hot', 'puzzle-rush'], article: 'cluster/' },
  growth: { lessons: ['build', 'growing'] },
  partition: { lessons: ['majority', 'partition', 'puzzle-split'], article: '' },
  persistence: { lessons: ['alone', 'puzzle-wipe'], article: '' },
  replication: { lessons: ['replica', 'catching-up'] },
  sentinel: { lessons: ['sentinels', 'puzzle-quorum'] },
  operations: { lessons: ['spare', 'upgrade', 'night', 'case-night', 'case-change', 'case-outage'] },
};

/** Joins a topic's row with its scenarios. The build calls it too, so a mistake in the table never reaches a page. */
function topicNamed(name: TopicName): Topic {
  const members = scenarioNames.filter((scenario) => scenarios[scenario].topic === name);
  const [scenario, second] = members.filter((member) => scenarios[member].isMain);
  if (!scenario || second) throw new Error(`the topic ${name} needs exactly one main scenario`);
  return { name, ...rows[name], scenario, variants: members.filter((member) => member !== scenario) };
}

export const topics: readonly Topic[] = (Object.keys(rows) as TopicName[]).map(topicNamed);

/** Returns the index of a scenario's topic, or -1 for a run that is no scenario. */
const topicIndexOf = (scenario: string | null): number =>
  topics.findIndex(({ name }) => name === scenarioNamed(scenario)?.topic);

/** Whether the catalogue lists `topic` after the topic of this scenario. */
export const comesAfter = (topic: Topic, scenario: string | null): boolean =>
  topics.indexOf(topic) > topicIndexOf(scenario);

/** Returns the topic that follows this scenario's. The first topic follows the last one, and any run that is no scenario. */
export function topicAfter(scenario: string | null): Topic {
  return topics[(topicIndexOf(scenario) + 1) % topics.length] as Topic;
}

export const articlePath = (folder: string, language: string): string =>
  `example/${language === 'en' ? '' : `${language}/`}${folder}`;
