// The claims of the headlines that explain a command by the slots of its keys.
import { keySlot } from '../../../src/engine/server/keyspace/slot';
import type { CommandRouting } from '../../../src/i18n/key';
import { findRoutingHeadline } from '../../../src/story/headline/keyRouting';
import type { Screen } from '../screens';
import type { ClaimJudge, Statement } from './claim';
import { ownsSlot, running } from './cluster/nodes';
import { firstFalse } from './headlines/truth';
import type { Clauses } from './headlines/truth';

function clausesOf({ type, node, command, key, tag, slot, other }: CommandRouting, screen: Screen): Clauses {
  const { notes } = screen.run;
  const sent = notes.findLast((note) => note.type === 'command');
  const [name = '', ...words] = sent?.argv ?? [];
  const errors = notes.flatMap((note) => {
    if (!note.causes.some((n) => n === sent?.n)) return [];
    if (note.type === 'clientError' && note.from === node) return note.error.split(' ', 1);
    if (note.type !== 'reply' || note.from !== node) return [];
    return note.reply.type === 'error' ? note.reply.text.split(' ', 1) : 'none';
  });
  const isOwner = ownsSlot(screen, node, slot);
  const own: Readonly<Record<CommandRouting['type'], boolean>> = {
    placed: isOwner,
    tagged: isOwner && key.includes(`{${tag}}`),
    several: new Set(words).size > 1,
    together:
      isOwner && errors.at(-1) === 'none' && keySlot(tag) === slot && words.join().includes(`{${tag}}`),
    crossSlot: errors.at(-1) === 'CROSSSLOT' && words.includes(other) && keySlot(other) !== slot,
    tryAgain:
      errors.at(-1) === 'TRYAGAIN' && running(screen).some(({ cluster }) => cluster.migrating.has(slot)),
  };
  return {
    'that was the last command': name.toUpperCase() === command && words.includes(key),
    'that is its slot': keySlot(key) === slot,
    'it went that way': own[type],
  };
}

export function routingStatements(screen: Screen, followed: string | null): Statement[] {
  const routing = findRoutingHeadline(screen.look, followed);
  if (!routing) return [];
  return [
    {
      kind: 'routing',
      text: ({ key }) => Object.values(key.routing[routing.type](routing)).join(' / '),
      check: () => firstFalse(clausesOf(routing, screen)),
    },
  ];
}

export const routingJudge: ClaimJudge = {
  name: 'routing',
  deployments: ['cluster'],
  kinds: ['routing'],
  statements: (screen) => routingStatements(screen, null),
};
