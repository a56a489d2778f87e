// The claim that redis-cli has failed only because a master that it had emptied is a replica now.
import { SLOTS, ownerOf } from '../../../../src/engine/cluster/slots';
import { serverOf } from '../headlines/truth';
import type { Clauses } from '../headlines/truth';
import { clusterOf, justNow, namesOfKind, since } from './evidence';
import type { Evidence } from './evidence';

/** Without `node`, any master that was demoted meanwhile will do. The nodes are read only at the instant of the end. */
export function harmlessClauses(at: Evidence, node?: string): Clauses {
  const isOver = justNow(at, 'operatorDone').length > 0;
  const isEmpty = (name: string): boolean => {
    const { ownership, id } = clusterOf(at, name);
    const owners = Array.from({ length: SLOTS }, (_, slot) => ownerOf(ownership, slot));
    return serverOf(at, name).master !== null && !owners.includes(id);
  };
  const isClosed = (name: string): boolean =>
    clusterOf(at, name).migrating.size + clusterOf(at, name).importing.size === 0;
  return {
    'a replica has refused SETSLOT': since(at, 'operatorSaid').some(({ text }) =>
      text.includes('SETSLOT only with masters'),
    ),
    'it has become a replica without slots': since(at, 'demoted').some(
      ({ process }) => process === (node ?? process) && (!isOver || isEmpty(process)),
    ),
    'no slot is open': !isOver || namesOfKind(at, 'node').every(isClosed),
  };
}
