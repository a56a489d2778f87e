// What is assumed about outputs that were pasted before the latest text: that they still hold.
// Boundary: topology/read/pastes/pastes.ts finds them.
import type { SourceName, Topology } from '../read';
import { command } from './assumptions';
import type { Assumptions } from './assumptions';

/** After a change it is a guess. The value names the outputs. */
export function assumeEarlier({ earlier, watched }: Topology, gaps: Assumptions): void {
  if (!earlier) return;
  const { sources, doubted, renewed, hasMovedPods, hasRecalledReplicas } = earlier;
  const name = watched?.name ?? 'NAME';
  // Only these have one output for the whole deployment, which a new one is sure to supersede.
  const commands: Partial<Record<SourceName, string>> = {
    'CLUSTER NODES': 'CLUSTER NODES',
    'SENTINEL masters': 'SENTINEL masters',
    'SENTINEL replicas': `SENTINEL replicas ${name}`,
    'SENTINEL sentinels': `SENTINEL sentinels ${name}`,
  };
  const stale = doubted.filter((source) => !renewed.includes(source));
  const [line] = (hasRecalledReplicas ? (['SENTINEL replicas'] as const) : stale).flatMap(
    (source) => commands[source] ?? [],
  );
  const isGuess = doubted.length > 0;
  const value = (isGuess ? doubted : sources).join(', ');
  gaps.assume({ key: 'earlier', value, isGuess, ask: line === undefined ? null : command(line) });
  if (hasMovedPods)
    gaps.assume({ key: 'moved-pods', value: '', isGuess: true, ask: command('kubectl get pods -o wide') });
}
