// Corrects a headline that says all is well with the data while keys are missing: initial keys (those that
// the run began with) are gone, a slot's move has left keys behind ("stranded"), or a server has just deleted
// keys at startup. Pure.
// Boundary: a headline that reports an incident's cost names the loss itself; this file amends the others.
import { isProcessOrLinkLoss } from '../../engine/actions/notes';
import type { HeadlineText, Situation, SlotlessSituation } from '../../i18n';
import type { InitialKeysTexts } from '../../i18n/texts/story/initialKeys';
import { hasLoss } from '../../i18n/formatting/loss';
import type { Note } from '../state/run';
import { incidentCostOf, isPromotion } from '../state/facts';
import type { RunFacts } from '../state/facts';
import type { HeadlineTraits } from './shared/kinds';
import { nodesSubject } from '../subjects/shared';
import type { SentenceWithSubject } from '../subjects/shared';

type AnySituation = Situation | SlotlessSituation;
type Amendment = HeadlineText & Partial<Pick<SentenceWithSubject, 'subject'>>;

/**
 * Whether the replica has come from another shard. Its keys are then those of its former master, and are not
 * missing from `master`.
 */
const isFromOtherShard = (name: string, master: string, { run, nodes }: RunFacts): boolean =>
  run.config.deployment === 'cluster' &&
  nodes.some(
    (node) =>
      node.name === name &&
      node.role === 'replica' &&
      !node.relations.outlivedMaster &&
      node.relations.lacksWritesOf.includes(master),
  );

/**
 * Returns a sentence saying that a serving master lacks keys that the run began with, and that another node
 * still has. Otherwise null. Missing acknowledged writes are reported elsewhere, as writes at risk.
 */
function missingKeysLine(situation: AnySituation, facts: RunFacts, texts: InitialKeysTexts): string | null {
  const { run, nodes } = facts;
  if (run.config.preload === 0) return null;
  if (situation.type === 'back' && situation.keepers[0])
    return texts.willLose(situation.node, situation.keepers[0]);
  for (const { name, process, slots, relations } of nodes) {
    if (process !== 'up' || slots.length === 0) continue;
    const holder = relations.lacksWritesOf.find((other) => !isFromOtherShard(other, name, facts));
    if (holder) return texts.lacks(name, holder);
  }
  const lastCopyHolder = nodes.find(
    ({ process, relations }) => process === 'up' && relations.rewritesLastCopy,
  );
  return lastCopyHolder?.master ? texts.lacks(lastCopyHolder.master, lastCopyHolder.name) : null;
}

const isIncident = (note: Note): boolean =>
  isProcessOrLinkLoss(note) || isPromotion(note) || note.type === 'restarted' || note.type === 'slotOpened';

/**
 * Returns a sentence saying that a master deleted keys at startup. Null if that is no longer the latest
 * event, or the node is not a master.
 */
function deletionAtStart(facts: RunFacts, texts: InitialKeysTexts): Amendment | null {
  const note = facts.notes.findLast((each) => each.context?.keysLoaded !== undefined || isIncident(each));
  const loaded = note?.context?.keysLoaded;
  if (note?.type !== 'keysDeleted' || loaded === undefined) return null;
  const { process: node, keys: deleted } = note;
  if (!facts.nodes.some(({ name, role }) => name === node && role === 'master')) return null;
  const cost = incidentCostOf(facts);
  const { headline, line } = texts.deletedAtStart({ node, deleted, loaded });
  return {
    headline,
    line: hasLoss(cost) ? `${line} ${texts.lost(cost)}` : line,
    subject: nodesSubject(node),
  };
}

/**
 * Returns a corrected headline and line of detail if `sentence` would hide that keys are missing, or else
 * null. `reassures` says whether the headline or the line claims that all is well. The situation `astray`
 * already reports writes at risk, so it is corrected only for keys that a slot move has left behind.
 */
export function amendForMissingKeys(
  sentence: HeadlineText,
  {
    situation,
    reassures,
  }: { readonly situation: AnySituation; readonly reassures: HeadlineTraits['reassures'] },
  facts: RunFacts,
  texts: InitialKeysTexts,
): Amendment | null {
  if (!reassures && situation.type !== 'astray') return null;
  const cost = incidentCostOf(facts);
  // While redis-cli runs, it may be about to move the stranded keys.
  const holder = facts.nodes.find(({ relations }) => relations.stranded && !relations.operated);
  if (holder?.relations.stranded && !cost.ongoing) {
    const line = texts.stranded(holder.name, holder.relations.stranded);
    const loss = cost.lost + cost.keysLost > 0 ? ` ${texts.lost({ ...cost, atRisk: 0 })}` : '';
    return { headline: texts.incomplete, line: line + loss };
  }
  if (situation.type === 'astray') return null;
  const deletion = (reassures === 'headline' || cost.keysLost > 0) && deletionAtStart(facts, texts);
  if (deletion) return deletion;
  const missingLine = missingKeysLine(situation, facts, texts);
  if (missingLine === null && cost.keysLost === 0) return null;
  const alreadyNamesLoss = 'keysLost' in situation && hasLoss(cost);
  return {
    headline: reassures === 'headline' || 'overlaps' in situation ? texts.incomplete : sentence.headline,
    line: alreadyNamesLoss
      ? sentence.line
      : hasLoss(cost) || missingLine === null
        ? texts.lost(cost)
        : missingLine,
  };
}
