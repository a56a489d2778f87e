// Which messages have words beside their dot. Boundary: pure; draw/captions.ts finds room for a few of them.
import { isVoting } from './flights';
import type { MoverKind } from './flights';
import type { SaidKind, StageInput } from './stage';

/** What needs no words: who asks for votes, while nobody needs any; and which master has failed, once it is replaced. */
export function saidIn(input: Pick<StageInput, 'nodes'>): (kind: MoverKind) => kind is SaidKind {
  const isReplaced = input.nodes.some(
    (node) => node.state === 'failed' && node.role === 'master' && node.slots.length === 0,
  );
  const said: Readonly<Partial<Record<MoverKind, boolean>>> = {
    voteRequest: isVoting(input),
    fail: !isReplaced,
    vote: true,
    update: true,
    handover: true,
  } satisfies Record<SaidKind, boolean>;
  return (kind): kind is SaidKind => said[kind] === true;
}
