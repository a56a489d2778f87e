// Which deployment a seed stands for. Of three seeds two are clusters, and of these every other one has people at work; the
// third is in turn one with sentinels and one without. Boundary: the files of the deployments draw the fault plans.
import { drawClusterPlan } from './clusterPlan';
import { chanceFrom } from './faults';
import type { Chance } from './faults';
import { withChaos } from './faultPlan';
import type { FaultPlan } from './faultPlan';
import { drawSentinelPlan } from './sentinelPlan';
import { drawServersPlan } from './serversPlan';

export function drawFaultPlan(seed: number): FaultPlan {
  const plan = drawDeployment(seed, chanceFrom(seed));
  return { ...plan, timeline: withChaos(seed, plan.timeline) };
}

function drawDeployment(seed: number, chance: Chance): FaultPlan {
  if (seed % 3 !== 0) return drawClusterPlan(seed, chance);
  return seed % 2 === 0 ? drawServersPlan(seed, chance) : drawSentinelPlan(seed, chance);
}
