// Which deployment a seed stands for. Of three seeds two are clusters, and of these every other one has people at work; the
// third is in turn one with sentinels and one without. Boundary: the files of the deployments draw the ordeals.
import { drawClusterOrdeal } from './clusterPlan';
import { chanceFrom } from './faults';
import type { Chance } from './faults';
import { withChaos } from './faultPlan';
import type { Ordeal } from './faultPlan';
import { drawSentinelOrdeal } from './sentinelPlan';
import { drawServersOrdeal } from './serversPlan';

export function drawOrdeal(seed: number): Ordeal {
  const ordeal = drawDeployment(seed, chanceFrom(seed));
  return { ...ordeal, timeline: withChaos(seed, ordeal.timeline) };
}

function drawDeployment(seed: number, chance: Chance): Ordeal {
  if (seed % 3 !== 0) return drawClusterOrdeal(seed, chance);
  return seed % 2 === 0 ? drawServersOrdeal(seed, chance) : drawSentinelOrdeal(seed, chance);
}
