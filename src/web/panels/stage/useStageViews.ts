// Loads the table of views, which has Shards and Flow.
import type { StageViewName } from '../../../runs/urls/query.ts';
import type { StageView } from '../../../scene/stage/view.ts';
import { useLazyImport } from '../../ui/loading/lazyComponent.tsx';

let views: Readonly<Record<StageViewName, StageView>> | null = null;
const loadViews = () => import('../../../scene/views.ts').then(({ stageViews }) => (views = stageViews));
const loadedViews = () => Promise.resolve(views);

/** Returns the table of views like `useLazyImport`. Loading begins when `isWanted`. */
export const useStageViews = (isWanted = true) => useLazyImport(isWanted ? loadViews : loadedViews, views);
