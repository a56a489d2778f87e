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
import { headlineTraitsOf } from './headline';
import { withTerminalCommands } from '../key/terminalCommands';
import { commandName, keyText } from '../key/text';

/** Returns the part of a key that is hashed: its hash tag, or else the whole key. */
const tagOf = (key: string): string => key.slice(...hashedRange(key));

type Reply = Extract<Note, { readonly type: 'reply' | 'clientError' }>;

/** Returns the text of the reply's error, or '' if it is none. */
const errorIn = (note: Reply): string =>
  note.type === 'clientError' ? note.error : note.reply.type === 'error' ? note.reply.text : '';

/**
 * Explains how the user's latest command was routed, or returns null. An outage or a failover keeps its own
 * headline. `followed` is the followed key; keyNews.ts describes a command on that key alone.
 */
export function findRoutingHeadline(facts: RunFacts, followed: string | null): CommandRouting | null {
  const { notes, nodes, run, recentFrom } = facts;
  const commandNote = latestActionOrPromotion(notes);
  if (commandNote?.type !== 'command' || !isAllServed(facts)) return null;
  const { keys = [], slot = -1 } = commandNote.context ?? {};
  const [key] = keys;
  const owner = nodes.find((node) => serverOwnsSlot(node, slot));
  const { phase, onlyDescribesWorld } = headlineTraitsOf(facts);
  const isHeadlineUrgent = phase === undefined;
  if (key === undefined || !owner || isHeadlineUrgent) return null;
  const keyInOtherSlot = keys.find((each) => keySlot(each) !== slot);
  const routing = (type: CommandRouting['type'], node = owner.name): CommandRouting => ({
    type,
    node,
    command: commandName(commandNote.argv),
    key: keyText(key),
    tag: keyText(tagOf(key)),
    slot,
    other: keyText(keyInOtherSlot ?? key),
  });
  const reply = withTerminalCommands(notes).findLast(
    (note): note is Reply =>
      (note.type === 'reply' || note.type === 'clientError') && note.causes.includes(commandNote.n),
  );
  const isMigrating = owner.relations.migrating.includes(slot);
  if (reply && errorIn(reply)) {
    if (!findServerByName(facts, reply.from)) return null;
    if (errorIn(reply).startsWith('CROSSSLOT ') && keyInOtherSlot !== undefined)
      return routing('crossSlot', reply.from);
    return errorIn(reply).startsWith('TRYAGAIN ') && isMigrating ? routing('tryAgain', reply.from) : null;
  }
  if (!isClientName(commandNote.process)) return null;
  const hasWorkload = run.config.rate > 0;
  // While a workload runs, a single command gets a headline only if its key is followed.
  const isInFocus = followed === null ? !hasWorkload : keys.includes(followed);
  if (!onlyDescribesWorld || !isInFocus) return null;
  // One key: say which slot it has, or that its hash tag decides that.
  if (keys.length === 1)
    return followed === null && commandNote.n >= recentFrom
      ? routing(tagOf(key) === key ? 'placed' : 'tagged')
      : null;
  // Several keys: the command is still pending, or has succeeded because they share a hash tag.
  if (!findCommandEnd(commandNote, notes)) return routing('several');
  return reply?.from === owner.name && keys.every((each) => tagOf(each) === tagOf(key))
    ? routing('together')
    : null;
}
