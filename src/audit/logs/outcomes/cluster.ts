// What the nodes last reported about the cluster's state. Boundary: that is not how long requests failed.
import { isLater, latest, since } from '../seen';
import type { Outcome } from '../types';
import { outcome, STARTS } from './ending';
import type { Ending } from './ending';

export function ofCluster({ did, all, present }: Ending): Outcome[] {
  const views = present.flatMap(({ name }) => {
    const down = latest(did(name, 'clusterDown'));
    const up = latest(did(name, 'clusterUp', ...STARTS));
    return down ? [{ name, down, up, isDown: isLater(down, up) }] : [];
  });
  const downs = views.filter(({ isDown }) => isDown);
  if (downs.length > 0) {
    const isUpElsewhere = isLater(latest(all('clusterUp')), latest(downs.map(({ down }) => down)));
    const facts = downs.flatMap(({ name, down, up }) => [down, ...since(did(name, 'inMinority'), up)]);
    return [
      outcome(
        isUpElsewhere ? 'partlyDown' : 'clusterDown',
        downs.map(({ name }) => name),
        facts,
      ),
    ];
  }
  const outages = views.flatMap(({ name, down }) => {
    const [up] = since(did(name, 'clusterUp'), down);
    return up
      ? [{ kind: 'outage', name, from: down.until, to: up.at < down.until ? up.until : up.at } as const]
      : [];
  });
  const [longest] = outages.toSorted((a, b) => b.to - b.from - (a.to - a.from));
  return longest ? [outcome('clusterBack', [longest.name], [], { findings: [longest] })] : [];
}
