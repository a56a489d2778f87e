// The headline that explains the outcome of a cluster command by the slots of its keys, such as CROSSSLOT or
// a hash tag. Pure; i18n has the words.
import { isClientName } from '../../engine/names';
import { hashedRange, keySlot } from '../../engine/server/keyspace/slot';
import type { CommandRouting } from '../../i18n/key';
import { findCommandEnd, latestActionOrPromotion } from '../key/commands';
import { isAllServed } from '../state/run';
import type { Note } from '../state/run';
import { findServerByName, serverOwnsSlot } from './situations/nodes';
import type { RunFacts } from '../state/facts';
import { headlineKindOf } from './headline';
import { withTerminalCommands } from '../key/terminalCommands';
import { commandName, keyText } from '../key/text';

const tagOf = (key: string): string => key.slice(...hashedRange(key));

type Reply = Extract<Note, { readonly type: 'reply' | 'clientError' }>;

const errorIn = (note: Reply): string =>
  note.type === 'clientError' ? note.error : note.reply.type === 'error' ? note.reply.text : '';

/**
 * Explains how the latest command was routed, or returns null. An outage keeps its own headline.
 * `followed` is the followed key. A command on that key alone is left to the key's own news.
 */
export function findRoutingHeadline(facts: RunFacts, followed: string | null): CommandRouting | null {
  const { notes, nodes, run, recentFrom } = facts;
  const sent = latestActionOrPromotion(notes);
  if (sent?.type !== 'command' || !isAllServed(facts)) return null;
  const { keys = [], slot = -1 } = sent.context ?? {};
  const [key] = keys;
  const owner = nodes.find((node) => serverOwnsSlot(node, slot));
  const { phase, isNoNews } = headlineKindOf(facts);
  if (key === undefined || !owner || !phase) return null;
  const other = keys.find((each) => keySlot(each) !== slot);
  const routing = (type: CommandRouting['type'], node = owner.name): CommandRouting => ({
    type,
    node,
    command: commandName(sent.argv),
    key: keyText(key),
    tag: keyText(tagOf(key)),
    slot,
    other: keyText(other ?? key),
  });
  const reply = withTerminalCommands(notes).findLast(
    (note): note is Reply =>
      (note.type === 'reply' || note.type === 'clientError') && note.causes.includes(sent.n),
  );
  const isOpen = owner.relations.migrating.includes(slot);
  if (reply && errorIn(reply)) {
    if (!findServerByName(facts, reply.from)) return null;
    if (errorIn(reply).startsWith('CROSSSLOT ') && other !== undefined)
      return routing('crossSlot', reply.from);
    return errorIn(reply).startsWith('TRYAGAIN ') && isOpen ? routing('tryAgain', reply.from) : null;
  }
  if (!isClientName(sent.process)) return null;
  // While a workload runs, a single command gets a headline only if its key is followed.
  if (!isNoNews || (followed === null ? run.config.rate > 0 : !keys.includes(followed))) return null;
  if (keys.length === 1)
    return followed === null && sent.n >= recentFrom
      ? routing(tagOf(key) === key ? 'placed' : 'tagged')
      : null;
  if (!findCommandEnd(sent, notes)) return routing('several');
  return reply?.from === owner.name && keys.every((each) => tagOf(each) === tagOf(key))
    ? routing('together')
    : null;
}
