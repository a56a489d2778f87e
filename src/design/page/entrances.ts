// The ways from the catalogue to the board.
import { plainConfig } from '../../runs/urls/address.ts';
import { controls, front, useStore } from '../../web/store/index.ts';
import { nextVersion } from '../../web/store/runs/opening.ts';
import { oneServer, sentinelAndCluster } from '../examples.ts';
import { worldOnStage } from '../stageWorld.ts';
import { designOf } from '../world.ts';
import { showDesigns } from './openDesigns.ts';

/** Opens the world on the stage as it is now. A lesson, an empty lab or a broken run gives a single server. */
export async function designStage(): Promise<void> {
  const { opened, problem, run } = useStore.getState();
  if (opened?.world.design === 'board') return;
  const hasWorld = problem?.kind !== 'panic' && !opened?.world.lesson;
  const snapshot = hasWorld ? await controls.query(front, { kind: 'deployment' }) : null;
  const config = snapshot && snapshot.survey.nodes.length > 0 && plainConfig(worldOnStage(snapshot));
  showDesigns([config && run ? designOf({ config, seed: run.seed }) : oneServer(nextVersion())]);
}

export const compareSentinelAndCluster = (): void => showDesigns(sentinelAndCluster(nextVersion()));
