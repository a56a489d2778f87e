// Finds what came of a planned change to one process, once it has ended well: a replica is in sync, a
// process runs another version, or a new client has connected. Pure.
// Boundary: the situations describe the steps on the way, and any loss.
import { isProcessOrLinkLoss } from '../../../engine/actions/notes.ts';
import { isClientName, shownName } from '../../../engine/names.ts';
import { isVersion, versionName } from '../../../engine/versions/index.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { situationOf } from '../../situations/index.ts';
import type { Headline } from '../../subjects/shared.ts';
import { describeSituation } from '../../situations/words.ts';
import { isStrained } from '../../situations/anyDeployment/load.ts';
import { nodesSubject, replicationLinkSubject } from '../../subjects/shared.ts';
import { findCommandEnd, isCommandLike } from '../../commands/commands.ts';
import { keyText } from '../../commands/text.ts';
import { isPromotion } from '../../state/facts.ts';
import type { RunFacts } from '../../state/facts.ts';
import { isAllServed, isUp } from '../../state/run.ts';
import type { Note } from '../../state/run.ts';
import { UNTIL_NOW } from '../../history/outcomeShapes.ts';
import type { OutcomeBase, OutcomeFinder } from '../../history/outcomeShapes.ts';

export type MemberOutcome = OutcomeBase & { readonly kind: 'member'; readonly node: string } & (
    | { readonly change: 'replicated'; readonly master: string }
    | { readonly change: 'upgraded'; readonly version: string }
    | { readonly change: 'named'; readonly name: string }
  );

/** Whether all keys are served, and no fault, promotion or loss has followed the note. */
function hasGoneWell({ n, at }: Note, facts: RunFacts): boolean {
  const { notes, nodes, atRisk } = facts;
  const hasLostKeys = nodes.some(({ keyLosses = [] }) => keyLosses.some((loss) => loss.at >= at));
  const hasTrouble = notes.some(
    (note) => note.n > n && (isProcessOrLinkLoss(note) || isPromotion(note) || note.type === 'writeLost'),
  );
  return isAllServed(facts) && atRisk === 0 && !isStrained(facts) && !hasLostKeys && !hasTrouble;
}

/** Finds a server that REPLICAOF has given a master, and that is in sync with it. */
export const findReplicaOutcome: OutcomeFinder<MemberOutcome> = ({ note }, facts) => {
  if (!isCommandLike(note, /^(?:replicaof|slaveof) \S+ \d+$/i) || !hasGoneWell(note, facts)) return null;
  const changes = facts.notes.filter(({ n, type }) => n > note.n && type === 'becameReplica');
  const replica = facts.nodes.find(({ name }) => changes.length === 1 && name === changes[0]?.process);
  const { phase } = situationOf(facts);
  const isSettled = phase === 'calm' || phase === 'outcome';
  return replica?.master && isUp(replica) && replica.linkUp && replica.prospects?.feed === 'open' && isSettled
    ? { kind: 'member', change: 'replicated', node: replica.name, master: replica.master, through: UNTIL_NOW }
    : null;
};

/** Finds a process that was restarted as another version, once the world has recovered. */
export const findUpgradeOutcome: OutcomeFinder<MemberOutcome> = ({ note }, facts) => {
  if (note.type !== 'restarted' || !isVersion(note.version) || !hasGoneWell(note, facts)) return null;
  const { type } = situationOf(facts).data;
  const version = versionName(note.version);
  return type === 'recovered' || type === 'well'
    ? { kind: 'member', change: 'upgraded', node: note.process, version, through: UNTIL_NOW }
    : null;
};

/** Finds a client whose first command has given it a name, which is how the "+" menu adds one. */
export const findNewClientOutcome: OutcomeFinder<MemberOutcome> = ({ note }, { notes }) => {
  if (note.type !== 'command' || !isClientName(note.process) || !isCommandLike(note, /^CLIENT SETNAME \w+$/))
    return null;
  const end = findCommandEnd(note, notes);
  const isFirst =
    notes.find(({ type, process }) => type === 'command' && process === note.process)?.n === note.n;
  return isFirst && end?.type === 'reply' && end.reply.type !== 'error'
    ? { kind: 'member', change: 'named', node: shownName(note.process), name: keyText(note.argv[2] ?? '') }
    : null;
};

export function describeMemberOutcome(outcome: MemberOutcome, facts: RunFacts, words: Catalogue): Headline {
  const { replicated, upgraded, named } = words.actionOutcomes;
  const { node } = outcome;
  switch (outcome.change) {
    case 'replicated':
      return {
        ...replicated(node, outcome.master),
        subject: replicationLinkSubject(outcome),
        tone: 'agreed',
      };
    case 'upgraded':
      return {
        ...describeSituation(situationOf(facts), words),
        headline: upgraded(node, outcome.version),
        subject: nodesSubject(node),
      };
    case 'named':
      return { ...named(node, outcome.name), subject: nodesSubject(), tone: 'ink' };
  }
}
