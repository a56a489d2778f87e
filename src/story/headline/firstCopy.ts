// Replicas that wait for their first copy, with slots or without. Pure.
import type { AwaitsCopy } from '../../i18n/situation';
import type { ServerView } from '../state/run';

/** The replicas of one master that wait for their first copy. */
export function awaitedCopyOf(replicas: readonly ServerView[]): AwaitsCopy | null {
  const waiting = replicas.filter(({ awaitsCopy }) => awaitsCopy);
  const master = waiting[0]?.master;
  if (!master) return null;
  return {
    type: 'awaitsCopy',
    nodes: waiting.flatMap((one) => (one.master === master ? one.name : [])),
    master,
  };
}
