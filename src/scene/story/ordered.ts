// Situations in a cluster that people have caused: a manual failover, slots that move, a node that forgets the others, a command
// to the wrong server. Pure; i18n has the words.
import { isAction, isFault } from '../../engine/actions/notes';
import type { Situation } from '../../i18n';
import type { Note } from '../run';
import { latest, sinceFault, wordsOf } from './facts';
import type { Known } from './facts';
import { isClientName } from '../../engine/names';

type Redirect = Extract<Note, { readonly type: 'redirected' }>;

export const ordered = (known: Known): Situation | null =>
  byHand(known) ?? asked(known) ?? moving(known) ?? reset(known) ?? newcomer(known) ?? unowned(known);

/** A CLUSTER FAILOVER, until it is done or has timed out. */
function byHand({ notes }: Known): Situation | null {
  const since = sinceFault(notes);
  const order = latest(since, 'manualFailoverStarted');
  if (!order) return null;
  const isOver = since.some(
    ({ n, type, process }) =>
      n > order.n && process === order.process && (type === 'promoted' || type === 'manualFailoverTimedOut'),
  );
  if (isOver) return null;
  return { type: 'manualFailover', node: order.process, master: order.master, how: order.how };
}

/** A person has just asked the wrong server. */
function asked({ notes }: Known): Situation | null {
  const action = notes.findLast(isAction);
  if (action?.type !== 'command' && action?.type !== 'typed') return null;
  const note = notes.findLast(
    (one): one is Redirect => one.type === 'redirected' && one.causes.includes(action.n),
  );
  return note ? redirected(note, isClientName(action.process)) : null;
}

/** `learns`: the client keeps a table of the slots. */
export const redirected = ({ process, to, how }: Redirect, learns: boolean): Situation => ({
  type: 'redirected',
  by: process,
  to,
  how,
  learns,
});

/** Slots that move: until redis-cli is done, or until a slot that a person has opened has its new owner. */
function moving({ notes, nodes }: Known): Situation | null {
  const opened = latest(notes, 'slotOpened');
  if (!opened) return null;
  const order = notes.find(({ n }) => opened.causes.includes(n));
  const isTool = order !== undefined && /--cluster\b|move-slots/.test(wordsOf(order));
  const isOver = notes.some((note) =>
    note.n <= opened.n
      ? false
      : isTool
        ? note.process === order.process && ended.has(note.type)
        : note.type === 'slotClosed' || note.type === 'slotsAssigned',
  );
  if (isOver) return null;
  if (isTool) return { type: 'moving', ...endsIn(wordsOf(order), nodes) };
  const [from, to] =
    opened.how === 'migrating' ? [opened.process, opened.with] : [opened.with, opened.process];
  return { type: 'moving', from, to };
}

const ended: ReadonlySet<Note['type']> = new Set(['operatorDone', 'killed', 'hungUp', 'typed']);

/**
 * Only the first of many slots are in the notes. The command says from which master they go to which, if there is one of each.
 */
function endsIn(command: string, nodes: Known['nodes']) {
  const named = (option: string): string | null => {
    const value = new RegExp(`--cluster-${option}[ =](\\S+)`).exec(command)?.[1];
    return nodes.find(({ id, name }) => id === value || name === value)?.name ?? null;
  };
  return { from: named('from'), to: named('to') };
}

/** A CLUSTER RESET, until its effects are repaired. */
function reset({ notes, nodes, ring }: Known): Situation | null {
  const note = latest(notes, 'nodeReset');
  const node = nodes.find(({ name }) => name === note?.process);
  if (!note || !node || node.knows > 1) return null;
  if (notes.some(({ type, n }) => type === 'promoted' && n > note.n)) return null;
  if (ring.every(({ served }) => served)) return { type: 'newcomer', node: node.name, known: false };
  const heirs = nodes.filter(
    ({ role, master }) => role === 'replica' && (master === null || master === node.name),
  );
  return { type: 'reset', node: node.name, how: note.how, heirs: heirs.map(({ name }) => name) };
}

/** Servers that know no other one, or were just added and have no slot yet. */
function newcomer({ nodes, notes }: Known): Situation | null {
  const strangers = nodes.filter(({ knows }) => knows === 1);
  if (nodes.length > 1 && strangers.length === nodes.length) return { type: 'unformed', nodes: nodes.length };
  const added = notes.findLast(isFault);
  const node = nodes.find(({ name }) => added?.type === 'added' && added.process === name);
  if (!node || node.role !== 'master' || node.slots.length > 0) return null;
  return { type: 'newcomer', node: node.name, known: node.knows > 1 };
}

function unowned({ ring }: Known): Situation | null {
  const free = ring.filter(({ owner }) => owner === null);
  if (free.length === 0) return null;
  const count = free.reduce((sum, { first, last }) => sum + last - first + 1, 0);
  const [only] = free.length === 1 ? free : [];
  const range = only ? ([only.first, only.last] as const) : null;
  return { type: 'unowned', count, range, refused: ring.every(({ served }) => !served) ? 'all' : 'own' };
}
