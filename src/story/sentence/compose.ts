// Composes the sentence above the picture as data: one fact leads, and up to two follow as details. A loss is
// always the lead or a detail. Pure.
import type { Fact, FactData } from '../facts/fact.ts';
import type { RankedFact } from '../facts/table.ts';

export interface Composition {
  readonly lead: Fact;
  readonly details: readonly RankedFact[];
}

const MAX_DETAILS = 2;

/** Whether the fact is about data that is lost or missing. */
export const isAboutLoss = (fact: Fact): boolean =>
  fact.kind === 'followedKey'
    ? 'lacked' in fact.data.news || ['lost', 'missed', 'undone'].includes(fact.data.news.type)
    : ['loss', 'lostKeys', 'missingData', 'orders'].includes(fact.kind);

/** Returns how many lost or missing writes a fact about the user's keys names. */
function writesNamedBy({ kind, data }: Fact): number {
  if (kind === 'lostKeys') return data.gone.length + data.older.length;
  return kind === 'followedKey' && ['lost', 'missed'].includes(data.news.type) ? 1 : 0;
}

/** Whether a situation of this type only repeats what the news of the application says about a server. */
const repeatsAppNews = (news: FactData['app'], situation: string): boolean =>
  news.type === 'leftBehind' ||
  news.type === 'oldMaster' ||
  (news.type === 'spared' && news.dead !== null && ['unnoticed', 'silent', 'outage'].includes(situation));

const isLastOfOutage = (news: FactData['app']): boolean =>
  news.type === 'failing' && news.job === 'orders' && news.isBack;

/** Whether a detail adds something to the other facts of the sentence. */
function addsTo(others: readonly Fact[], { kind, data, role }: RankedFact): boolean {
  const [lead] = others;
  // A command may be told by the state of the followed key.
  if (kind === 'followedKey' && others.some((fact) => fact.kind === 'command' && fact.data.topic === kind))
    return false;
  if (kind === 'app' && lead?.kind === 'limit' && data.type === 'failing' && data.job === 'cache')
    return !data.isDown;
  if (kind === 'noLoss') return others.length === 1 && lead?.kind === 'situation';
  if (kind === 'loss')
    return !others.some((fact) => writesNamedBy(fact) === data.lost + data.atRisk + data.keysLost);
  if (kind === 'situation' && lead?.kind === 'app' && repeatsAppNews(lead.data, data.data.type)) return false;
  // Orders that fail while every server is well have no line of their own.
  if (kind === 'situation' && lead?.kind === 'app' && isLastOfOutage(lead.data) && !data.onlyDescribesWorld)
    return data.reassures !== 'headline' && !('overlaps' in data.data);
  // The result of an incident is what a loss, or the application's recovery, came of.
  const isResult = lead && (isAboutLoss(lead) || (lead.kind === 'app' && lead.data.type === 'recovered'));
  if (kind === 'situation' && isResult && data.phase === 'outcome')
    return data.reassures !== 'headline' && !('overlaps' in data.data);
  return role !== 'lead';
}

/**
 * `facts` are those that hold, with the most important first. One of them is the situation, which can lead. A
 * new loss leads instead of a fact that `yieldsToLoss`.
 */
export function compose(facts: readonly RankedFact[], yieldsToLoss: (lead?: Fact) => boolean): Composition {
  const leads = facts.filter(({ role }) => role === 'lead' || role === 'either');
  const newLoss = leads.find(({ kind, data }) => kind === 'loss' && data.lost + data.keysLost > 0);
  const lead = (yieldsToLoss(leads[0]) && newLoss) || leads[0];
  if (!lead) throw new Error('No fact can lead the sentence.');
  const told: RankedFact[] = [lead];
  for (const fact of facts)
    if (fact !== lead && addsTo(told, fact))
      told.push(fact.role === 'lead' ? { ...fact, role: 'extra' } : fact);
  const details = told.slice(1);
  while (details.length > MAX_DETAILS)
    details.splice(
      details.findLastIndex(({ kind }) => kind !== 'loss' && kind !== 'orders'),
      1,
    );
  return { lead, details };
}
