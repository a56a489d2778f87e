// Finds what came of a change of the workload or of a server's speed: how far the masters now are from
// overload or from their memory limit. Pure.
import { ALL_SERVERS } from '../../../engine/names.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import type { MasterDemand, MemoryUse } from '../../../i18n/texts/story/actionOutcomes.ts';
import type { KeyView } from '../../../worker/key/keyView.ts';
import { changesSeveralSettings, rateChangeSince } from '../../chapters/load.ts';
import { remedyAttemptOf } from '../../chapters/remedies.ts';
import { situationOf } from '../../situations/index.ts';
import type { Headline } from '../../subjects/shared.ts';
import { isMereValue, keyHeadlineOf } from '../../situations/keyNews.ts';
import { isStrained } from '../../situations/anyDeployment/load.ts';
import { nodesSubject } from '../../subjects/shared.ts';
import { keyText, valueText } from '../../commands/text.ts';
import { demandOnMasters, memoryUseOf } from '../../state/demand.ts';
import { latestNoteOfType } from '../../state/facts.ts';
import type { RunFacts } from '../../state/facts.ts';
import { hasConnectionPool } from '../../state/run.ts';
import type { Note } from '../../state/run.ts';
import type { GeneralOutcome } from './generalOutcome.ts';
import { serviceLine } from './serviceLine.ts';
import type { OutcomeFinder } from '../../history/outcomeShapes.ts';

const SECOND = 1_000_000;

type LoadChange =
  | { readonly change: 'more' | 'less' | 'keys' | 'valueSize'; readonly amount: number }
  | { readonly change: 'hot'; readonly key: string }
  | { readonly change: 'even' }
  | { readonly change: 'readFrom'; readonly source: NonNullable<RunFacts['readFrom']> }
  /** `node` is null if all servers were changed. */
  | { readonly change: 'speed'; readonly node: string | null; readonly amount: number };

export type LoadOutcome = LoadChange & {
  readonly kind: 'load';
  /** The demand on the hot key's master, on the changed master, or else on the busiest one. */
  readonly demand: MasterDemand | null;
  readonly memory: MemoryUse | null;
};

/**
 * Whether the note records an attempt to relieve an overload or eviction that still goes on. The headline
 * about the overload or eviction then says whether the attempt can help.
 */
export const isRemedyPending = (note: Note, facts: RunFacts): boolean =>
  isStrained(facts) && remedyAttemptOf(note, facts.notes, facts.run.config) !== null;

/**
 * Returns the change of workload or server speed that a note records. Null if the note changes several
 * settings, or one for which there is no sentence.
 */
function loadChangeOf(note: Note, { notes, run, hotKey }: RunFacts): LoadChange | null {
  if (note.type === 'cpuChanged') {
    const node = note.process === ALL_SERVERS ? null : note.process;
    const amount = Math.round(SECOND / note.commandTime);
    return amount > 0 && amount < Infinity ? { change: 'speed', node, amount } : null;
  }
  if (note.type !== 'workloadChanged') return null;
  const { rate, keys, distribution, readFrom, valueSize } = note;
  if (valueSize !== undefined) return { change: 'valueSize', amount: valueSize };
  if (changesSeveralSettings(note)) return null;
  if (keys !== undefined) return { change: 'keys', amount: keys };
  if (readFrom) return { change: 'readFrom', source: readFrom };
  if (distribution === 'uniform') return { change: 'even' };
  if (distribution === 'hot' && hotKey !== undefined) return { change: 'hot', key: keyText(hotKey) };
  return rate === undefined ? null : rateChangeSince(note, rate, notes, run.config);
}

/**
 * Whether the headline says who shares the load. It does so in a calm world with a connection pool, unless
 * news of the followed key replaces it.
 */
function isSharingDescribed(facts: RunFacts, keyView: KeyView | null): boolean {
  if (!hasConnectionPool(facts.run.config) || situationOf(facts).phase !== 'calm') return false;
  const keyHeadline = keyView && keyHeadlineOf(keyView, facts, (value) => valueText(value));
  return !keyHeadline || isMereValue(keyHeadline.news);
}

/**
 * Finds what came of a change of load. Null if the situation tells more: an overload that goes on or, for reads
 * from replicas, who shares the load or a stale read. In a calm world, the application tells its new job itself.
 */
export const findLoadOutcome: OutcomeFinder<LoadOutcome | GeneralOutcome> = ({ note }, facts, keyView) => {
  const readsReplicas = note.type === 'workloadChanged' && (note.readFrom ?? 'master') !== 'master';
  const isStale = (latestNoteOfType(facts.notes, 'staleRead')?.n ?? 0) >= Math.max(note.n, facts.justFrom);
  if (isStrained(facts) || (readsReplicas && (isStale || isSharingDescribed(facts, keyView)))) return null;
  const isNewJob = note.type === 'workloadChanged' && (note.app ?? 'none') !== 'none';
  if (isNewJob && situationOf(facts).onlyDescribesWorld) return null;
  const change = loadChangeOf(note, facts);
  if (!change) return { kind: 'general', note };
  const demands = demandOnMasters(facts.nodes, facts);
  const demand =
    change.change === 'hot'
      ? demands.find(({ hasHotKey }) => hasHotKey)
      : (demands.find(({ node }) => node === note.process) ?? demands[0]);
  return { kind: 'load', ...change, demand: demand ?? null, memory: memoryUseOf(facts.nodes) };
};

function loadHeadline(outcome: LoadOutcome, { actionOutcomes: { load }, chapters }: Catalogue): string {
  const { title } = chapters.summaries.traffic;
  const chapter = { type: 'traffic' } as const;
  switch (outcome.change) {
    case 'more':
    case 'less':
    case 'keys':
      return title({ ...chapter, change: outcome.change, amount: outcome.amount });
    case 'hot':
      return outcome.demand ? load.hotKey(outcome.key, outcome.demand) : title({ ...chapter, change: 'hot' });
    case 'even':
      return load.evenKeys;
    case 'readFrom':
      return load.readsFrom[outcome.source];
    case 'valueSize':
      return load.valueSize(outcome.amount);
    case 'speed':
      return load.speed(outcome.node, outcome.amount);
  }
}

export function describeLoadOutcome(outcome: LoadOutcome, facts: RunFacts, words: Catalogue): Headline {
  const { change, demand, memory } = outcome;
  const { load } = words.actionOutcomes;
  const isAboutMemory = change === 'valueSize' || (change === 'keys' && memory !== null);
  const named = change === 'speed' ? outcome.node : change === 'hot' ? demand?.node : null;
  const line = isAboutMemory ? load.memory(memory) : demand && load.demand(demand);
  return {
    headline: loadHeadline(outcome, words),
    ...(line ? { line } : serviceLine(facts, words)),
    subject: nodesSubject(named),
    tone: 'ink',
  };
}
