// Flow, the view that answers "who has this write?": a row for each server, with its latest writes as tiles.
import type { StageView } from '../draw/drawScene';
import { drawFlow } from './draw';
import { place } from './layout';
import { flowScene } from './scene';

export const flow: StageView = { name: 'flow', place, scene: flowScene, draw: drawFlow };
