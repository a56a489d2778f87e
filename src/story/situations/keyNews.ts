// Finds the "news" of the followed key: the one fact about it that is most worth saying, such as its value, a
// stale read or a lost write. Also decides whether that replaces the headline, or only the line below it.
// Pure; i18n/texts/story/key.ts explains each type of news.
// A "copy" is the key on one server. A "fate" is a later event for the user's write, such as a promotion or a
// loss.
import { isAction, isProcessOrLinkLoss } from '../../engine/actions/notes.ts';
import type { Catalogue } from '../../i18n/index.ts';
import type { Copy, KeyNews, KeyHeadlineText, ValueHolders } from '../../i18n/texts/story/key.ts';
import type { CopyView, KeyView } from '../../worker/key/keyView.ts';
import {
  findCommandEnd,
  isCommandOnKey,
  isSetCommand,
  latestActionOrPromotion,
  latestCommandOnKey,
} from '../commands/commands.ts';
import { isAllServed } from '../state/run.ts';
import type { Note } from '../state/run.ts';
import { isPromotion } from '../state/facts.ts';
import type { RunFacts } from '../state/facts.ts';
import { situationOf } from './index.ts';
import { keySubjects } from '../subjects/key.ts';
import { lookUpSubject } from '../subjects/shared.ts';
import type { SentenceWithSubject } from '../subjects/shared.ts';
import { keyText } from '../commands/text.ts';
import type { ValueFormatter } from '../commands/text.ts';
import { keyRemovedAt } from '../history/laterEvents.ts';
import { historyOf, isRepair, latestFault } from '../history/history.ts';

/** Returns the copy of the key on its current master. */
export const masterCopyOf = ({ copies, master }: KeyView): CopyView | undefined =>
  copies.find(({ name }) => name === master);

/**
 * Returns a server's name and its value of the key, as text. `unlike` is another value in the same sentence,
 * from which the text should differ.
 */
const formatKeyCopy = (
  { name, value }: CopyView,
  format: ValueFormatter,
  unlike?: CopyView['value'],
): Copy => ({
  node: name,
  value: value && format(value, unlike),
});

/** Returns the servers that have the same value as the master, and the first one that has another. */
function valueHoldersOf(
  { copies }: KeyView,
  { name: master, value }: CopyView,
  format: ValueFormatter,
): ValueHolders {
  const differing = copies.find(({ differs }) => differs === 'value');
  const otherHolders = copies.filter(({ name, differs }) => name !== master && differs !== 'value');
  return {
    master,
    otherHolders: otherHolders.map(({ name }) => name),
    otherTtlHolders: otherHolders.filter(({ differs }) => differs === 'ttl').map(({ name }) => name),
    differingCopy: differing ? formatKeyCopy(differing, format, value) : null,
  };
}

/**
 * Returns why the key's master does not have the user's last write, such as a loss, an eviction or an expiry.
 * Null if it has the write, or no sentence fits.
 */
function describeMissingWrite(view: KeyView, masterCopy: CopyView, format: ValueFormatter): KeyNews | null {
  const { write, copies } = view;
  if (!write || masterCopy.isOwn) return null;
  const key = keyText(view.key);
  const master = masterCopy.name;
  const now = formatKeyCopy(masterCopy, format, write.isValueKept ? null : write.value).value;
  const value = write.value && format(write.value);
  if (value === null && now === null) return null;
  if (write.evictedBy) return now === null ? { type: 'evicted', key, master, node: write.evictedBy } : null;
  const ttl = write.isValueKept ? { written: write.hasTtl, now: masterCopy.ttl !== null } : null;
  const fields = { key, master, now, by: write.by, isOk: write.isOk, value, ttl };
  // Without `ttl` the sentence names only the value, so it is true only if no server has that value.
  const isGone = value === null || (ttl ? !copies.some(({ isOwn }) => isOwn) : !write.isValueLeft);
  if (write.fate?.type === 'lost' && isGone) return { type: 'lost', ...fields };
  if (write.isUndone && !write.hasExpired)
    return { type: 'undone', key, master, now: formatKeyCopy(masterCopy, format).value };
  if (write.hasExpired && !ttl) return now === null ? { type: 'expired', key, master } : null;
  return write.by === master || write.hasFailed ? null : { type: 'missed', ...fields };
}

/**
 * Returns the key's copy on the replica that answered the user's last command on the key with a stale value.
 * Undefined if there is none, or the replica has caught up.
 */
function findStaleCopy({ key, fates, copies }: KeyView, notes: readonly Note[]): CopyView | undefined {
  const fate = fates.at(-1);
  const command = latestCommandOnKey(notes, key);
  if (fate?.type !== 'stale' || !command || fate.n < command.n) return undefined;
  return copies.find(({ name, differs }) => name === fate.node && differs === 'value');
}

/**
 * Returns `differingCopy` if that server has an older value or none, although the user's write has had time
 * to reach it. Otherwise null.
 */
function findLaggingCopy({ write, copies }: KeyView, { differingCopy }: ValueHolders): Copy | null {
  if (!differingCopy || write?.isFresh) return null;
  const isOlder = copies.find(({ name }) => name === differingCopy.node)?.isEarlier;
  return isOlder || differingCopy.value === null ? differingCopy : null;
}

/**
 * Returns the one fact about the followed key that is most worth saying. Null while the key has no running
 * master, since the headline is about the failover then.
 */
export function keyNewsOf(view: KeyView, notes: readonly Note[], format: ValueFormatter): KeyNews | null {
  const { write, copies, slot, missingWrites } = view;
  const masterCopy = masterCopyOf(view);
  if (!masterCopy) return null;
  const key = keyText(view.key);
  const master = masterCopy.name;
  const { value } = formatKeyCopy(masterCopy, format);
  const otherMasterCopy = copies.find(({ isMaster, differs }) => isMaster && differs === 'value');
  if (otherMasterCopy && masterCopy.isMaster)
    return {
      type: 'rivals',
      key,
      master,
      now: value,
      ...formatKeyCopy(otherMasterCopy, format, masterCopy.value),
    };
  const holders = valueHoldersOf(view, masterCopy, format);
  // Real programs may have written the key too, and lost those writes.
  const programWrites = missingWrites && { lacked: missingWrites };
  const missingWrite = describeMissingWrite(view, masterCopy, format);
  if (missingWrite || value === null)
    return (
      missingWrite ?? {
        type: 'absent',
        key,
        master,
        slot,
        differingCopy: holders.differingCopy,
        ...programWrites,
      }
    );
  const fields = { key, value, slot, ...holders };
  if (!write || !masterCopy.isOwn) return { type: 'holds', ...fields, ...programWrites };
  const { fate } = write;
  const staleCopy = findStaleCopy(view, notes);
  if (staleCopy)
    return {
      type: 'stale',
      ...fields,
      node: staleCopy.name,
      old: formatKeyCopy(staleCopy, format, masterCopy.value).value,
    };
  // That the write survived is no longer news after a stale read or a move.
  const isFateLatest = view.fates.every(({ n }) => n <= (fate?.n ?? 0));
  if ((fate?.type === 'promoted' || fate?.type === 'loaded') && fate.node === master && isFateLatest)
    return { type: fate.type, ...fields };
  if (write.by !== master || write.hasFailed) return { type: 'holds', ...fields };
  const lagging = findLaggingCopy(view, holders);
  if (lagging) return { type: 'behind', ...fields, isOk: write.isOk, node: lagging.node, old: lagging.value };
  const command = historyOf(notes).notes.findLast((note) => isCommandOnKey(note, view.key));
  return {
    type: command && isSetCommand(command) && write.causes.includes(command.n) ? 'set' : 'holds',
    ...fields,
  };
}

/**
 * Whether the `KeyNews` only states the key's current value. As a headline, it would read as the reply to an
 * older command.
 */
export const isMereValue = (news: KeyNews): boolean =>
  ['set', 'holds', 'absent'].includes(news.type) && !('lacked' in news);

/** A fact about the followed key, and whether it replaces the headline or only the line below it. */
export interface KeyHeadline {
  readonly news: KeyNews;
  /** Whether the news replaces only the line below the headline. */
  readonly replacesOnlyLine: boolean;
}

/**
 * Whether the `KeyNews` tells what the last fault has done to the key, such as that a write survived or was
 * lost.
 */
function isOutcome({ type }: KeyNews, { write, fates }: KeyView, notes: readonly Note[]): boolean {
  const lastFaultNumber = latestFault(notes)?.n ?? 0;
  if (type === 'undone') return (fates.findLast((fate) => fate.type === type)?.n ?? 0) >= lastFaultNumber;
  if (type === 'rivals' || type === 'missed') return true;
  const isFate = type === 'promoted' || type === 'loaded' || type === 'lost';
  return isFate && (write?.fate?.n ?? 0) > lastFaultNumber;
}

/**
 * Whether the incident that lost writes until `endedAt` (µs) is still the latest, so that only repairs and
 * commands on `key` have followed it. The incident's own failover may come after `endedAt`.
 */
function isLastIncident(endedAt: number, key: string, notes: readonly Note[]): boolean {
  const beganAt = notes.findLast((note) => isProcessOrLinkLoss(note) && note.at <= endedAt)?.at ?? endedAt;
  const recovery = notes.find(
    (note) => note.at >= beganAt && (isPromotion(note) || note.type === 'restarted'),
  );
  const end = Math.max(endedAt, recovery?.at ?? 0);
  const startsNewEvent = (note: Note): boolean =>
    isProcessOrLinkLoss(note) ||
    isPromotion(note) ||
    (isAction(note) && !isRepair(note) && !isCommandOnKey(note, key));
  return !notes.some((note) => note.at > end && startsNewEvent(note));
}

/**
 * Returns a fact about the followed key and where to show it, or null to leave the headline alone. The result
 * is null during a failover or an outage, and in a new world until the key is used. kinds.ts explains each
 * `phase`.
 */
export function keyHeadlineOf(view: KeyView, facts: RunFacts, format: ValueFormatter): KeyHeadline | null {
  const { notes } = facts;
  const news = keyNewsOf(view, notes, format);
  const phase = news && situationOf(facts).phase;
  if (!news || !phase) return null;
  const asHeadline = { news, replacesOnlyLine: false };
  const isServed = isAllServed(facts);
  const command = latestCommandOnKey(notes, view.key);
  if (command && !findCommandEnd(command, notes)) return null;
  const isRemoved = news.type === 'expired' || news.type === 'evicted';
  if (isRemoved && isServed && keyRemovedAt(view) >= (latestActionOrPromotion(notes)?.at ?? 0))
    return asHeadline;
  // The master lacks writes of real programs.
  if ('lacked' in news && view.missingWrites) {
    if (phase === 'calm' && isServed) return asHeadline;
    return isLastIncident(view.missingWrites.endedAt, view.key, notes)
      ? { news, replacesOnlyLine: true }
      : null;
  }
  // The result of an incident keeps the headline, and the line says what it did to the key.
  if (phase === 'outcome') return isOutcome(news, view, notes) ? { news, replacesOnlyLine: true } : null;
  // An incident may leave a state that goes on, such as a dead replica. The lost write is still its result.
  const lostAt = news.type === 'lost' ? view.write?.fate?.at : undefined;
  if (phase === 'lasting' && lostAt !== undefined && isLastIncident(lostAt, view.key, notes))
    return { news, replacesOnlyLine: true };
  const doCopiesDiffer = view.copies.some(({ differs }) => differs === 'value');
  const isUsed = view.write?.value != null || notes.some((note) => isCommandOnKey(note, view.key));
  return isServed && isUsed && (phase === 'calm' || (phase === 'lagging' && doCopiesDiffer))
    ? asHeadline
    : null;
}

/**
 * Returns the text for a `KeyNews`. The cast is needed because the compiler cannot match each type with its
 * text.
 */
export const keyNewsText = (news: KeyNews, { key }: Catalogue): KeyHeadlineText =>
  (key.news[news.type] as (of: KeyNews) => KeyHeadlineText)(news);

/** Returns the sentence for a `KeyNews`, with its subject. `isScripted` says that a lesson wrote the key. */
export function keyNewsSentence(
  news: KeyNews,
  key: string,
  facts: RunFacts,
  words: Catalogue,
  isScripted = false,
): SentenceWithSubject & KeyHeadlineText {
  // The text for `set` begins "You set", and that for `holds` only gives the value.
  const text = keyNewsText(isScripted && news.type === 'set' ? { ...news, type: 'holds' } : news, words);
  return { ...text, subject: { ...lookUpSubject(keySubjects, news, facts), key } };
}
