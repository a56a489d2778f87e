// The actions that the command field can find: those of the menus, with the words by which they are found. Pure.
import { isTrafficName } from '../engine/names.ts';
import type { Action } from '../engine/record.ts';
import { isPossible, offerId } from '../offers/actions/offer.ts';
import type { Offer } from '../offers/actions/offer.ts';
import { menuOffers } from '../offers/menus/entries.ts';
import type { MenuContext } from '../offers/menus/entries.ts';
import { allOffersFor } from '../offers/menus/moreEntries.ts';
import { glossaryOf } from '../i18n/glossary/glossaries.ts';
import type { NodeView } from '../story/state/run.ts';
import { isRetired, isServer } from '../story/state/servers.ts';
import type { Find, Languages } from './finds.ts';

/** The most nodes whose menus are searched. A node's menu takes longer in a larger cluster. */
const MAX_SEARCHED_NODES = 9;

/**
 * Returns the nodes whose menus are searched if a line names none: the selected one, one in each state, and the
 * rest if they are few.
 */
export function typicalNodes(context: MenuContext, selection: string | null): NodeView[] {
  const drawn = context.nodes.filter((node) => !isServer(node) || !isRetired(node, context));
  const byState = new Map<string, NodeView>();
  for (const node of drawn) {
    const state = [node.role, node.process, context.isolated.has(node.name), node.name === selection].join();
    if (!byState.has(state)) byState.set(state, node);
  }
  const selected = drawn.filter(({ name }) => name === selection);
  const others = drawn.length <= MAX_SEARCHED_NODES ? drawn : [];
  return [...new Set([...selected, ...byState.values(), ...others])].slice(0, MAX_SEARCHED_NODES);
}

/** Returns the offers in the menus of a node and of its disk. */
export const nodeOffers = (node: NodeView, context: MenuContext): Offer[] => [
  ...menuOffers({ kind: 'node', name: node.name }, context),
  ...allOffersFor(node, context),
  ...menuOffers({ kind: 'disk', name: node.name }, context),
];

/** Returns the offers in the menus of the world, of "+" and of the clients. */
export const worldOffers = (context: MenuContext): Offer[] => [
  ...menuOffers({ kind: 'add' }, context),
  ...menuOffers({ kind: 'world' }, context),
  ...allOffersFor(null, context),
  ...context.processes
    .filter(isTrafficName)
    .slice(0, 1)
    .flatMap((name) => menuOffers({ kind: 'client', name }, context))
    .filter(({ kind }) => kind !== 'cutClient'), // its text needs the menu's title
];

/**
 * Returns the possible offers that concern all of the named nodes. Of those that differ only in a second node,
 * the first stands for all.
 */
export function offersAbout(names: readonly string[], offers: readonly Offer[]): Offer[] {
  const kept = new Map<string, Offer>();
  for (const offer of offers) {
    if (!isPossible(offer) || !names.every((name) => name === offer.who || name === offer.whom)) continue;
    const id = offerId(offer.kind === 'follow' ? { ...offer, whom: '' } : offer);
    if (!kept.has(id)) kept.set(id, offer);
  }
  return [...kept.values()];
}

/** Returns a command without its addresses and numbers, such as CLUSTER FAILOVER, or '' for any other action. */
export const commandNameOf = (action: Action): string =>
  'argv' in action ? action.argv.filter((word) => /^[a-z][a-z-]*$/i.test(word)).join(' ') : '';

export function offerFind(offer: Offer, { nodes }: MenuContext, languages: Languages): Find {
  const role = nodes.find(({ name }) => name === offer.who)?.role;
  const roleTerm = role === 'master' || role === 'replica' || role === 'sentinel' ? role : null;
  const commands = offer.actions.map(commandNameOf);
  // People know a promotion by this command, also where sentinels or a cluster need another.
  if (offer.kind === 'promote') commands.push('REPLICAOF NO ONE');
  return {
    target: { kind: 'action', offer },
    titles: languages.map(({ offers }) => offers.names[offer.kind](offer)),
    synonyms: [offer.kind.replaceAll(/[A-Z]/g, '-$&'), ...new Set(commands)],
    // So that "kill the master" and "freeze a server" find a node by what it is.
    text: roleTerm
      ? ['node 노드', ...languages.map((words) => glossaryOf(words)[roleTerm].word)].join(' ')
      : '',
  };
}
