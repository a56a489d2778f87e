// Finds what there is to say about the followed key, and whether it replaces the headline or only the line
// below. Pure; i18n has the words.
import { isAction, isLoss } from '../../engine/actions/notes';
import type { Catalogue, HeadlineText } from '../../i18n';
import type { Copy, KeyNews, KeyHeadlineText, Spread } from '../../i18n/key';
import type { CopyView, KeyView } from '../../worker/key/keyView';
import { findCommandEnd, isCommandOnKey, isSetCommand, latestCommandOnKey } from '../key/commands';
import { isAllServed } from '../state/run';
import type { Note } from '../state/run';
import { isPromotion } from '../state/facts';
import type { RunFacts } from '../state/facts';
import { headlineKindOf } from './headline';
import { withTerminalCommands } from '../key/terminalCommands';
import { keyText } from '../key/text';
import type { ValueFormatter } from '../key/text';

/** Returns the copy of the key on its current master. */
export const masterCopyOf = ({ copies, master }: KeyView): CopyView | undefined =>
  copies.find(({ name }) => name === master);

const formatKeyCopy = (
  { name, value }: CopyView,
  format: ValueFormatter,
  unlike?: CopyView['value'],
): Copy => ({
  node: name,
  value: value && format(value, unlike),
});

function copySpreadOf(
  { copies }: KeyView,
  { name: master, value }: CopyView,
  format: ValueFormatter,
): Spread {
  const differing = copies.find(({ differs }) => differs === 'value');
  const others = copies.filter(({ name, differs }) => name !== master && differs !== 'value');
  return {
    master,
    others: others.map(({ name }) => name),
    odd: differing ? formatKeyCopy(differing, format, value) : null,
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
 * Returns the copy on the replica that answered the user's last command with a stale value, as long as it is
 * still stale.
 */
function findStaleCopy({ key, fates, copies }: KeyView, notes: readonly Note[]): CopyView | undefined {
  const fate = fates.at(-1);
  const command = latestCommandOnKey(notes, key);
  if (fate?.type !== 'stale' || !command || fate.n < command.n) return undefined;
  return copies.find(({ name, differs }) => name === fate.node && differs === 'value');
}

/**
 * Returns the state of the followed key as a piece of news. Null while the key has no running master, since
 * the failover is shown then.
 */
export function keyNewsOf(view: KeyView, notes: readonly Note[], format: ValueFormatter): KeyNews | null {
  const { write, copies, slot, missingWrites } = view;
  const masterCopy = masterCopyOf(view);
  if (!masterCopy) return null;
  const key = keyText(view.key);
  const master = masterCopy.name;
  const { value } = formatKeyCopy(masterCopy, format);
  const rival = copies.find(({ isMaster, differs }) => isMaster && differs === 'value');
  if (rival && masterCopy.isMaster)
    return { type: 'rivals', key, master, now: value, ...formatKeyCopy(rival, format, masterCopy.value) };
  const spread = copySpreadOf(view, masterCopy, format);
  const lost = missingWrites && { lacked: missingWrites };
  const lacking = describeMissingWrite(view, masterCopy, format);
  if (lacking || value === null)
    return lacking ?? { type: 'absent', key, master, slot, odd: spread.odd, ...lost };
  const fields = { key, value, slot, ...spread };
  if (!write || !masterCopy.isOwn) return { type: 'holds', ...fields, ...lost };
  const { fate } = write;
  const stale = findStaleCopy(view, notes);
  if (stale)
    return {
      type: 'stale',
      ...fields,
      node: stale.name,
      old: formatKeyCopy(stale, format, masterCopy.value).value,
    };
  const isLatest = view.fates.every(({ n }) => n <= (fate?.n ?? 0)); // a later stale read or move ends the news
  if ((fate?.type === 'promoted' || fate?.type === 'loaded') && fate.node === master && isLatest)
    return { type: fate.type, ...fields };
  if (write.by !== master || write.hasFailed) return { type: 'holds', ...fields };
  const differing = copies.find(({ name }) => name === spread.odd?.node);
  if (spread.odd && !write.isFresh && (differing?.isEarlier || spread.odd.value === null))
    return { type: 'behind', ...fields, isOk: write.isOk, node: spread.odd.node, old: spread.odd.value };
  const command = withTerminalCommands(notes).findLast((note) => isCommandOnKey(note, view.key));
  return {
    type: command && isSetCommand(command) && write.causes.includes(command.n) ? 'set' : 'holds',
    ...fields,
  };
}

export interface KeyHeadline {
  readonly news: KeyNews;
  /** Whether the news replaces only the line below the headline. */
  readonly isAside: boolean;
}

/** Whether the news is part of the outcome of the last fault. */
function isOutcome({ type }: KeyNews, { write, fates }: KeyView, notes: readonly Note[]): boolean {
  const since = notes.findLast(isLoss)?.n ?? 0;
  if (type === 'undone') return (fates.findLast((fate) => fate.type === type)?.n ?? 0) >= since;
  if (type === 'rivals' || type === 'missed') return true;
  const isFate = type === 'promoted' || type === 'loaded' || type === 'lost';
  return isFate && (write?.fate?.n ?? 0) > since;
}

const isRepair = ({ type }: Note): boolean => type === 'restarted' || type === 'healed' || type === 'thawed';

/**
 * Whether only repairs have followed the incident that lost writes until `endedAt`. The incident's own
 * failover may come after `endedAt`.
 */
function isLastIncident(endedAt: number, notes: readonly Note[]): boolean {
  const beganAt = notes.findLast((note) => isLoss(note) && note.at <= endedAt)?.at ?? endedAt;
  const recovery = notes.find(
    (note) => note.at >= beganAt && (isPromotion(note) || note.type === 'restarted'),
  );
  const end = Math.max(endedAt, recovery?.at ?? 0);
  const isNew = (note: Note): boolean =>
    isLoss(note) || isPromotion(note) || (isAction(note) && !isRepair(note));
  return !notes.some((note) => note.at > end && isNew(note));
}

/**
 * Returns the key's news and where to show it, or null to leave the headline alone. A failover and an outage
 * keep their headlines, and so does a fresh world until the key is used.
 */
export function keyHeadlineOf(view: KeyView, facts: RunFacts, format: ValueFormatter): KeyHeadline | null {
  const { notes } = facts;
  const news = keyNewsOf(view, notes, format);
  const phase = news && headlineKindOf(facts).phase;
  if (!news || !phase) return null;
  const asHeadline = { news, isAside: false };
  const command = latestCommandOnKey(notes, view.key);
  const isServed = isAllServed(facts);
  if (command && isServed) return findCommandEnd(command, notes) ? asHeadline : null;
  if ('lacked' in news && view.missingWrites) {
    if (phase === 'calm' && isServed) return asHeadline;
    return isLastIncident(view.missingWrites.endedAt, notes) ? { news, isAside: true } : null;
  }
  if (phase === 'outcome') return isOutcome(news, view, notes) ? { news, isAside: true } : null;
  const doCopiesDiffer = view.copies.some(({ differs }) => differs === 'value');
  const isUsed = view.write?.value != null || notes.some((note) => isCommandOnKey(note, view.key));
  return isServed && isUsed && (phase === 'calm' || (phase === 'lagging' && doCopiesDiffer))
    ? asHeadline
    : null;
}

/**
 * Returns the words for news of the followed key. The cast is needed because the compiler cannot match each
 * type with its text.
 */
export const keyNewsText = (news: KeyNews, { key }: Catalogue): KeyHeadlineText =>
  (key.news[news.type] as (of: KeyNews) => KeyHeadlineText)(news);

/** Returns the usual sentence with the key's news in place of its line, or of all of it. */
export function withKeyNews(usual: HeadlineText, found: KeyHeadline | null, words: Catalogue): HeadlineText {
  if (!found) return usual;
  const { news, isAside } = found;
  const wording = keyNewsText(news, words);
  const shown = isAside ? { headline: usual.headline, line: wording.aside ?? usual.line } : wording;
  const isMissing = 'lacked' in news || ['lost', 'missed', 'undone'].includes(news.type);
  return isMissing ? { ...shown, essential: wording.aside } : shown;
}
