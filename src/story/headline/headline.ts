// Puts the current situation of a run into words, for any deployment.
import type { Catalogue, Cost, SlotlessSituation, Said, Situation } from '../../i18n';
import type { LabSituation } from '../../i18n/lab';
import { isIdleHeal } from '../chapters/gather';
import { sinceConversion } from '../chapters/growth';
import { growthSituationOf } from './growth';
import { clusterKinds, slotlessKinds } from './kinds';
import type { HeadlineRow } from './kinds';
import { labSituationOf, labSubjects } from './lab';
import type { Known } from '../state/facts';
import { newLoss, withLossFirst } from './lossFirst';
import { withLostZone } from './lostZone';
import { withMissingKeys } from './missingKeys';
import { slotlessSituationOf } from './slotlessSituation';
import { situationOf } from './situation';
import { type Tone, toneOfSummary } from './tone';
import { clusterSubjects } from './subjects/cluster';
import { subjectFrom } from './subjects/shared';
import type { Told } from './subjects/shared';
import { slotlessSubjects } from './subjects/slotless';

export interface Headline extends Told {
  readonly tone: Tone;
}

/** Returns the traits of the headline that would be shown now, such as its tone. */
export const headlineKindOf = (facts: Known): HeadlineRow =>
  growthSituationOf(facts)
    ? { tone: 'ink' }
    : facts.run.config.deployment === 'cluster'
      ? clusterKinds[situationOf(facts).type]
      : slotlessKinds[slotlessSituationOf(facts).type];

/** Returns the headline and the line below it for the current situation, with their tone and subject. */
export function headlineOf(facts: Known, words: Catalogue): Headline {
  const wording = newsOf(withoutIdleHeals(facts), words);
  const stuck = stuckLine(facts, words, 'stalled') ?? stuckLine(facts, words, 'refused');
  if (stuck === null) return wording;
  return { ...wording, line: `${wording.line} ${stuck}`.trim(), essential: `${wording.headline}. ${stuck}` };
}

/**
 * Returns a sentence that counts the stalled or refused connections of real programs, or null if there are
 * none. They get no service even if the servers are healthy.
 */
function stuckLine(facts: Known, words: Catalogue, how: 'stalled' | 'refused'): string | null {
  const field = `${how}Connections` as const;
  const servers = [...facts.nodes, ...facts.sentinels].filter(({ relations }) => relations[field] > 0);
  const connections = servers.reduce((sum, { relations }) => sum + relations[field], 0);
  const names = servers.map(({ name }) => name);
  return connections > 0 ? words.served.programs[how](connections, names) : null;
}

const withoutIdleHeals = (facts: Known): Known =>
  facts.notes.some(isIdleHeal) ? { ...facts, notes: facts.notes.filter((note) => !isIdleHeal(note)) } : facts;

function newsOf(wholeRun: Known, words: Catalogue): Headline {
  const growth = growthSituationOf(wholeRun);
  if (growth) {
    const nodes =
      growth.step === 'stopped'
        ? (growth.away ?? [])
        : [growth.node, ...('replica' in growth ? [growth.replica] : [])];
    return { ...words.growth.steps(growth), tone: toneOfSummary(growth), subject: { nodes } };
  }
  const facts = sinceConversion(wholeRun);
  const labSituation = labSituationOf(facts);
  if (labSituation) {
    const tone = labSituation.type === 'sharedId' && !labSituation.isStopped ? 'failed' : 'ink';
    const subject = subjectFrom(labSubjects, labSituation, facts);
    return {
      ...(words.lab.situations[labSituation.type] as (shown: LabSituation) => Said)(labSituation),
      tone,
      subject,
    };
  }
  if (facts.run.config.deployment === 'cluster') {
    const situation = situationOf(facts);
    return sentence(words.situations[situation.type], situation, clusterKinds[situation.type], {
      known: facts,
      words,
      subject: subjectFrom(clusterSubjects, situation, facts),
    });
  }
  const situation = slotlessSituationOf(facts);
  return sentence(words.slotless.situations[situation.type], situation, slotlessKinds[situation.type], {
    known: facts,
    words,
    subject: subjectFrom(slotlessSubjects, situation, facts),
  });
}

/**
 * Builds the headline from a situation's text function, and adds a lost zone or lost data. After a loss, the
 * tone is never green.
 * `text` must belong to the situation's type, which the compiler cannot check.
 */
function sentence<S extends Situation | SlotlessSituation>(
  text: (shown: never) => Said,
  situation: S,
  { tone, reassures, yieldsToLoss, namesZone }: HeadlineRow,
  {
    known: facts,
    words,
    subject,
  }: { readonly known: Known; readonly words: Catalogue } & Pick<Told, 'subject'>,
): Headline {
  const describe = (shown: S): Told =>
    withLostZone({ ...(text as (shown: S) => Said)(shown), subject }, namesZone === true, facts, words);
  if (yieldsToLoss && newLoss(facts))
    return {
      ...withLossFirst(facts, ({ isInHeadline }) => describe({ ...situation, isInHeadline }), words),
      tone: 'failed',
    };
  const wording = describe(situation);
  const amended = withMissingKeys(wording, { situation, reassures }, facts, words.initialKeys);
  const { lost, keysLost, atRisk }: Partial<Cost> = 'atRisk' in situation ? situation : {};
  const isBad = amended !== null || Boolean(lost) || Boolean(keysLost) || Boolean(atRisk);
  return { ...wording, ...amended, tone: isBad && tone === 'agreed' ? 'failed' : tone };
}
