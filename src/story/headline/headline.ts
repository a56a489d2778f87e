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
export const headlineKindOf = (known: Known): HeadlineRow =>
  growthSituationOf(known)
    ? { tone: 'ink' }
    : known.run.config.deployment === 'cluster'
      ? clusterKinds[situationOf(known).type]
      : slotlessKinds[slotlessSituationOf(known).type];

/** Returns the headline and the line below it for the current situation, with their tone and subject. */
export function headlineOf(known: Known, words: Catalogue): Headline {
  const said = newsOf(withoutIdleHeals(known), words);
  const stuck = stuckLine(known, words, 'stalled') ?? stuckLine(known, words, 'refused');
  if (stuck === null) return said;
  return { ...said, line: `${said.line} ${stuck}`.trim(), essential: `${said.headline}. ${stuck}` };
}

/**
 * Returns a sentence that counts the stalled or refused connections of real programs, or null if there are
 * none. They get no service even if the servers are healthy.
 */
function stuckLine(known: Known, words: Catalogue, how: 'stalled' | 'refused'): string | null {
  const field = `${how}Connections` as const;
  const servers = [...known.nodes, ...known.sentinels].filter(({ relations }) => relations[field] > 0);
  const connections = servers.reduce((sum, { relations }) => sum + relations[field], 0);
  const names = servers.map(({ name }) => name);
  return connections > 0 ? words.served.programs[how](connections, names) : null;
}

const withoutIdleHeals = (known: Known): Known =>
  known.notes.some(isIdleHeal) ? { ...known, notes: known.notes.filter((note) => !isIdleHeal(note)) } : known;

function newsOf(whole: Known, words: Catalogue): Headline {
  const growth = growthSituationOf(whole);
  if (growth) {
    const nodes =
      growth.step === 'stopped'
        ? (growth.away ?? [])
        : [growth.node, ...('replica' in growth ? [growth.replica] : [])];
    return { ...words.growth.steps(growth), tone: toneOfSummary(growth), subject: { nodes } };
  }
  const known = sinceConversion(whole);
  const stage = labSituationOf(known);
  if (stage) {
    const tone = stage.type === 'sharedId' && !stage.isStopped ? 'failed' : 'ink';
    const subject = subjectFrom(labSubjects, stage, known);
    return { ...(words.lab.situations[stage.type] as (of: LabSituation) => Said)(stage), tone, subject };
  }
  if (known.run.config.deployment === 'cluster') {
    const situation = situationOf(known);
    return sentence(words.situations[situation.type], situation, clusterKinds[situation.type], {
      known,
      words,
      subject: subjectFrom(clusterSubjects, situation, known),
    });
  }
  const situation = slotlessSituationOf(known);
  return sentence(words.slotless.situations[situation.type], situation, slotlessKinds[situation.type], {
    known,
    words,
    subject: subjectFrom(slotlessSubjects, situation, known),
  });
}

/**
 * Builds the headline from a situation's text function, and adds a lost zone or lost data. After a loss, the
 * tone is never green.
 * `text` must belong to the situation's type, which the compiler cannot check.
 */
function sentence<S extends Situation | SlotlessSituation>(
  text: (of: never) => Said,
  situation: S,
  { tone, reassures, yieldsToLoss, namesZone }: HeadlineRow,
  { known, words, subject }: { readonly known: Known; readonly words: Catalogue } & Pick<Told, 'subject'>,
): Headline {
  const say = (of: S): Told =>
    withLostZone({ ...(text as (of: S) => Said)(of), subject }, namesZone === true, known, words);
  if (yieldsToLoss && newLoss(known))
    return {
      ...withLossFirst(known, ({ isInHeadline }) => say({ ...situation, isInHeadline }), words),
      tone: 'failed',
    };
  const said = say(situation);
  const amended = withMissingKeys(said, { situation, reassures }, known, words.initialKeys);
  const { lost, keysLost, atRisk }: Partial<Cost> = 'atRisk' in situation ? situation : {};
  const isBad = amended !== null || Boolean(lost) || Boolean(keysLost) || Boolean(atRisk);
  return { ...said, ...amended, tone: isBad && tone === 'agreed' ? 'failed' : tone };
}
