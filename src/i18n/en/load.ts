// Load and memory in English: headlines, chapters and remedies.
import type { ChapterTexts } from '../texts/story/chapters.ts';
import type { Futility, LoadSituation, Remedy } from '../texts/story/load.ts';
import type { OfferTexts } from '../texts/stage/offers.ts';
import type { HeadlineText } from '../texts/story/situation.ts';
import { count, number } from './format.ts';
import { capital, does, few, names } from './said.ts';
import type { RoleNoun } from './roleNoun.ts';

type LoadSituationOf<K extends LoadSituation['type']> = Extract<LoadSituation, { readonly type: K }>;

export const size = (bytes: number): string =>
  bytes < 1 << 20 ? `${bytes >> 10} kB` : `${number(bytes / (1 << 20))} MB`;

const futilities = (roleNoun: RoleNoun): Readonly<Record<Futility, string>> => ({
  noMemory: 'A faster server has no more memory.',
  noSpeed: 'More memory makes no server faster.',
  noRoom: 'A replica adds no room: it holds the same keys.',
  noWrites: 'A replica takes no writes, and those alone are too many.',
  oneKey: `No new ${roleNoun.master} can split a hot key: it stays in one slot.`,
});

/** The line that is shown while a remedy takes effect, and if it is not enough. */
const efforts = (roleNoun: RoleNoun): Readonly<Record<Remedy, string>> => ({
  faster: 'Even at the higher speed, requests are still waiting.',
  larger: 'The memory limit has been raised.',
  replicas: 'Replicas share the reads, but requests are still waiting.',
  master: `A new ${roleNoun.master} takes a share of the slots.`,
});

function trouble(
  roleNoun: RoleNoun,
  { kind, nodes, hotKey }: Pick<LoadSituationOf<'strained'>, 'kind' | 'nodes' | 'hotKey'>,
): HeadlineText {
  if (kind === 'eviction')
    return {
      headline: `${does(nodes, 'is full and evicts', 'are full and evict', roleNoun.masters)} old keys`,
      line: 'The maxmemory-policy says so. By default, writes would fail.',
    };
  return hotKey === null
    ? {
        headline: `${nodes.length > 3 ? 'Several servers' : names(nodes)} cannot keep up`,
        line: 'Requests queue up. Those that wait too long fail.',
      }
    : {
        headline: `One hot key overloads ${names(nodes, 'servers')}`,
        line: `Requests for ${hotKey} fill the queue. A key has only one ${roleNoun.master}.`,
      };
}

const cures = {
  overload: 'The queues have drained.',
  eviction: 'There is room for new keys again.',
} as const;

function sharing(
  roleNoun: RoleNoun,
  { masters, readers, isAboutMemory }: LoadSituationOf<'balanced'>,
): HeadlineText {
  const owners =
    masters.length === 1 ? names(masters) : `${capital(few(masters.length))} ${roleNoun.masters}`;
  if (readers > 0)
    return {
      headline: `${owners} and ${readers === 1 ? 'a replica' : `${few(readers)} replicas`} share the load`,
      line: 'Replicas take reads, but no writes.',
    };
  if (isAboutMemory)
    return masters.length === 1
      ? { headline: `All data goes to ${owners}`, line: 'Each key takes up some of its memory.' }
      : { headline: `${owners} share the data`, line: 'Each stores only the keys in its own slots.' };
  return masters.length === 1
    ? { headline: `${owners} carries the whole load`, line: 'It runs one command at a time.' }
    : { headline: `${owners} share the load`, line: 'Each answers only for the keys in its own slots.' };
}

export const loadSituations = (roleNoun: RoleNoun) => ({
  strained(of: LoadSituationOf<'strained'>): HeadlineText {
    if (of.evicted)
      return {
        headline: `${names(of.nodes)} has evicted most of its keys`,
        line: `To stay within maxmemory, it dropped ${count(of.evicted, 'key', 'keys')} and kept ${number(of.kept ?? 0)}.`,
      };
    const { headline, line } = trouble(roleNoun, of);
    return {
      headline,
      line: of.futile ? futilities(roleNoun)[of.futile] : of.remedy ? efforts(roleNoun)[of.remedy] : line,
    };
  },
  balanced(of: LoadSituationOf<'balanced'>): HeadlineText {
    const { headline, line } = sharing(roleNoun, of);
    if (!of.cured) return { headline, line };
    const isAlone = of.masters.length + of.readers === 1;
    const relief = `${names(of.masters)} ${of.cured === 'overload' ? 'keeps up again' : 'is no longer full'}`;
    return { headline: isAlone ? relief : headline, line: cures[of.cured] };
  },
});

export const loadChapters = (
  roleNoun: RoleNoun,
): Pick<ChapterTexts['summaries'], 'traffic' | 'strain' | 'relief' | 'remedy'> => ({
  traffic: {
    title({ change, amount = 0 }) {
      if (change === 'hot') return 'One key becomes popular';
      if (change === 'keys') return `Clients now use ${count(amount, 'key', 'keys')}`;
      return `Traffic ${change === 'more' ? 'rises' : 'falls'} to ${number(amount)} a second`;
    },
    line: ({ change }) => (change === 'hot' ? 'Half of all requests ask for it.' : ''),
  },
  strain: {
    title: (of) => trouble(roleNoun, of).headline,
    line: (of) =>
      of.kind === 'eviction'
        ? 'Keys are dropped to get below maxmemory. If that is not enough, writes fail.'
        : trouble(roleNoun, of).line,
  },
  relief: { title: ({ kind }) => cures[kind].slice(0, -1) },
  remedy: {
    title: ({ remedy, nodes }) =>
      ({
        faster: `Scale up: ${does(nodes, 'is', 'are', 'servers')} faster`,
        larger: `Scale up: ${does(nodes, 'has', 'have', 'servers')} more memory`,
        replicas: `Clients read from ${nodes.length > 0 ? `a new replica, ${names(nodes)}` : 'replicas, too'}`,
        master: `Scale out: ${nodes.length > 0 ? names(nodes) : `a new ${roleNoun.master}`} joins`,
      })[remedy],
    line({ remedy, nodes, amount, isDone, futile }) {
      if (futile) return futilities(roleNoun)[futile];
      if (remedy === 'master') return isDone ? 'It has taken its share of the slots, with their keys.' : '';
      if (remedy === 'replicas') return `Writes still go to the ${roleNoun.master}.`;
      if (amount === 0) return '';
      return remedy === 'larger'
        ? `maxmemory is now ${size(amount)}.`
        : `${nodes.length === 1 ? 'It' : 'Each'} can answer about ${number(amount)} requests a second.`;
    },
  },
});

const servers = (who: string, amount: number): string => (amount > 1 ? `${few(amount)} servers` : who);

export const loadOffers = (roleNoun: RoleNoun) =>
  ({
    faster: ({ who, amount }) => `Scale up: make ${servers(who, amount)} twice as fast`,
    larger: ({ who, amount }) => `Scale up: give ${servers(who, amount)} twice the memory`,
    readReplicas: ({ who, whom }) => (whom ? `Read from a new replica of ${who}` : 'Read from replicas'),
    scaleOut: ({ amount }) =>
      `Scale out: add a ${roleNoun.master}${amount > 0 ? ` with ${count(amount, 'replica', 'replicas')}` : ''}`,
    split: () => `Split it into three ${roleNoun.masters}`,
    moreTraffic: ({ amount }) =>
      amount > 0 ? `Raise the traffic to ${number(amount)} a second` : 'Double the traffic',
    moreData: () => 'Double the data',
    overload: ({ who, amount }) =>
      amount > 0 ? `Slow the servers down and overload ${who}` : `Raise the traffic to overload ${who}`,
    fillMemory: ({ who }) => `Fill ${who} with large values`,
  }) satisfies Partial<OfferTexts['names']>;
