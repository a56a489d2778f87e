// Puts the current situation of a run into words, for any deployment. A situation is plain data that says
// what matters most now. Its text is a short `headline` and a `line` of detail below it.
// Boundary: sentence.ts may replace the result with the outcome of an action, or a text about the followed key.
import type { Catalogue, Cost, SlotlessSituation, HeadlineText, Situation } from '../../i18n';
import type { LabSituation } from '../../i18n/texts/story/lab';
import { isIdleHeal } from '../chapters/gather';
import { sinceConversion } from '../chapters/growth';
import { growthSituationOf } from './growth';
import { clusterHeadlineTraits, slotlessHeadlineTraits } from './shared/kinds';
import type { HeadlineTraits } from './shared/kinds';
import { labSituationOf, labSubjects } from './lab';
import type { RunFacts } from '../state/facts';
import { dataLossSinceLastFault } from './shared/nodes';
import { withDataLossAsHeadline } from './lossFirst';
import { withLostZone } from './lostZone';
import { amendForMissingKeys } from './missingKeys';
import { slotlessSituationOf } from './slotless';
import { clusterSituationOf } from './cluster';
import { type Tone, toneOfSummary } from '../chapters/tone';
import { clusterSubjects } from '../subjects/cluster';
import { lookUpSubject } from '../subjects/shared';
import type { SentenceWithSubject } from '../subjects/shared';
import { slotlessSubjects } from '../subjects/slotless';

/** A headline and the line of detail below it, with their subject and colour. */
export interface Headline extends SentenceWithSubject {
  readonly tone: Tone;
}

/** Returns the traits of the current situation's headline, such as its colour and what may replace it. */
export const headlineTraitsOf = (facts: RunFacts): HeadlineTraits =>
  growthSituationOf(facts)
    ? { tone: 'ink' }
    : facts.run.config.deployment === 'cluster'
      ? clusterHeadlineTraits[clusterSituationOf(facts).type]
      : slotlessHeadlineTraits[slotlessSituationOf(facts).type];

/** Whether the current headline is one that nothing may replace, such as an outage or a failover in progress. */
export const hasUrgentHeadline = (facts: RunFacts): boolean => headlineTraitsOf(facts).phase === undefined;

/** Returns the headline and the line below it for the current situation, with their tone and subject. */
export function headlineOf(facts: RunFacts, words: Catalogue): Headline {
  const wording = situationHeadline(withoutIdleHeals(facts), words);
  const stuckLine =
    stuckConnectionsLine(facts, words, 'stalled') ?? stuckConnectionsLine(facts, words, 'refused');
  if (stuckLine === null) return wording;
  return {
    ...wording,
    line: `${wording.line} ${stuckLine}`.trim(),
    essential: `${wording.headline}. ${stuckLine}`,
  };
}

/**
 * Returns a sentence that counts the stalled or refused connections of real programs, or null if there are
 * none. They get no service even if the servers are healthy.
 */
function stuckConnectionsLine(facts: RunFacts, words: Catalogue, how: 'stalled' | 'refused'): string | null {
  const field = `${how}Connections` as const;
  const servers = [...facts.nodes, ...facts.sentinels].filter(({ relations }) => relations[field] > 0);
  const connections = servers.reduce((sum, { relations }) => sum + relations[field], 0);
  const names = servers.map(({ name }) => name);
  return connections > 0 ? words.served.programs[how](connections, names) : null;
}

/** Drops the notes of heals that happened while nothing was cut, since they changed nothing. */
const withoutIdleHeals = (facts: RunFacts): RunFacts =>
  facts.notes.some(isIdleHeal) ? { ...facts, notes: facts.notes.filter((note) => !isIdleHeal(note)) } : facts;

/**
 * Returns the headline for the current situation. A conversion to Sentinel or to a cluster comes first, then
 * a lab's setup, then the situation of the cluster or of the world without slots.
 */
function situationHeadline(wholeRun: RunFacts, words: Catalogue): Headline {
  const growth = growthSituationOf(wholeRun);
  if (growth) {
    const nodes = growth.step === 'stopped' ? (growth.away ?? []) : [growth.node];
    return { ...words.growth.steps(growth), tone: toneOfSummary(growth), subject: { nodes } };
  }
  const facts = sinceConversion(wholeRun);
  const labSituation = labSituationOf(facts);
  if (labSituation) {
    const tone = labSituation.type === 'sharedId' && !labSituation.isStopped ? 'failed' : 'ink';
    const subject = lookUpSubject(labSubjects, labSituation, facts);
    return {
      ...(words.lab.situations[labSituation.type] as (shown: LabSituation) => HeadlineText)(labSituation),
      tone,
      subject,
    };
  }
  if (facts.run.config.deployment === 'cluster') {
    const situation = clusterSituationOf(facts);
    return buildHeadline(words.situations[situation.type], situation, clusterHeadlineTraits[situation.type], {
      facts,
      words,
      subject: lookUpSubject(clusterSubjects, situation, facts),
    });
  }
  const situation = slotlessSituationOf(facts);
  return buildHeadline(
    words.slotless.situations[situation.type],
    situation,
    slotlessHeadlineTraits[situation.type],
    {
      facts,
      words,
      subject: lookUpSubject(slotlessSubjects, situation, facts),
    },
  );
}

/**
 * Builds a situation's headline with `text`, and adds any availability zone that is down and any lost data.
 * After data is lost, the tone is never green. `text` must be the function for the situation's type, which
 * the compiler cannot check.
 */
function buildHeadline<S extends Situation | SlotlessSituation>(
  text: (shown: never) => HeadlineText,
  situation: S,
  { tone, reassures, yieldsToLoss, namesZone }: HeadlineTraits,
  {
    facts,
    words,
    subject,
  }: { readonly facts: RunFacts; readonly words: Catalogue } & Pick<SentenceWithSubject, 'subject'>,
): Headline {
  const describe = (shown: S): SentenceWithSubject =>
    withLostZone(
      { ...(text as (shown: S) => HeadlineText)(shown), subject },
      namesZone === true,
      facts,
      words,
    );
  if (yieldsToLoss && dataLossSinceLastFault(facts))
    return {
      ...withDataLossAsHeadline(facts, ({ isInHeadline }) => describe({ ...situation, isInHeadline }), words),
      tone: 'failed',
    };
  const wording = describe(situation);
  const amended = amendForMissingKeys(wording, { situation, reassures }, facts, words.initialKeys);
  const { lost, keysLost, atRisk }: Partial<Cost> = 'atRisk' in situation ? situation : {};
  const hasDataTrouble = amended !== null || Boolean(lost) || Boolean(keysLost) || Boolean(atRisk);
  return { ...wording, ...amended, tone: hasDataTrouble && tone === 'agreed' ? 'failed' : tone };
}
