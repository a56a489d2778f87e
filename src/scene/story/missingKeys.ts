// While initial keys are gone, or keys are stranded by a move, no sentence may say that all is well with the data. Pure.
// Boundary: a sentence with a cost tells the loss itself; this amends the others.
import type { Said, Situation, SlotlessSituation } from '../../i18n';
import type { InitialKeysTexts } from '../../i18n/initialKeys';
import { hasLoss } from '../../i18n/loss';
import { costOf } from './facts';
import type { Known } from './facts';
import type { HeadlineRow } from './kinds';

type Any = Situation | SlotlessSituation;

/** The replica has come from another shard. Its keys are those of its former master, and this one has its own. */
const isNewcomer = (name: string, master: string, { run, nodes }: Known): boolean =>
  run.config.deployment === 'cluster' &&
  nodes.some(
    (node) =>
      node.name === name &&
      node.role === 'replica' &&
      !node.relations.outlivedMaster &&
      node.relations.lacksWritesOf.includes(master),
  );

/** A serving master lacks data that is not lost yet. Acknowledged writes among it would count as at risk. */
function lackIn(situation: Any, known: Known, texts: InitialKeysTexts): string | null {
  const { run, nodes } = known;
  if (run.config.preload === 0) return null;
  if (situation.type === 'back' && situation.keepers[0])
    return texts.willLose(situation.node, situation.keepers[0]);
  for (const { name, process, slots, relations } of nodes) {
    if (process !== 'up' || slots.length === 0) continue;
    const holder = relations.lacksWritesOf.find((other) => !isNewcomer(other, name, known));
    if (holder) return texts.lacks(name, holder);
  }
  const last = nodes.find(({ process, relations }) => process === 'up' && relations.rewritesLastCopy);
  return last?.master ? texts.lacks(last.master, last.name) : null;
}

/** Null if the sentence stands as it is. */
export function withMissingKeys(
  said: Said,
  { situation, reassures }: { readonly situation: Any; readonly reassures: HeadlineRow['reassures'] },
  known: Known,
  texts: InitialKeysTexts,
): Said | null {
  if (!reassures && situation.type !== 'astray') return null;
  const cost = costOf(known);
  // While redis-cli runs, it may be about to move them.
  const holder = known.nodes.find(({ relations }) => relations.stranded && !relations.operated);
  if (holder?.relations.stranded && !cost.ongoing) {
    const line = texts.stranded(holder.name, holder.relations.stranded);
    const loss = cost.lost + cost.keysLost > 0 ? ` ${texts.lost({ ...cost, atRisk: 0 })}` : '';
    return { headline: texts.incomplete, line: line + loss };
  }
  if (situation.type === 'astray') return null;
  const gap = lackIn(situation, known, texts);
  if (gap === null && cost.keysLost === 0) return null;
  const isTold = 'keysLost' in situation && hasLoss(cost);
  return {
    headline: reassures === 'headline' || 'overlaps' in situation ? texts.incomplete : said.headline,
    line: isTold ? said.line : hasLoss(cost) || gap === null ? texts.lost(cost) : gap,
  };
}
