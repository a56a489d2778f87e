// The entry point of index.html. It starts the services, opens the run that the URL names, and mounts the
// page.
import { createRoot } from 'react-dom/client';
import { importLessonPage } from '../../lessons/page/lazy.ts';
import './styles.css';
import { parseQuery } from '../../runs/urls/query.ts';
import { ignoreSecondTaps } from '../ui/browser/doubleTap.ts';
import { syncMarkHeadlines } from '../store/playback/marks.ts';
import { lessonLoader } from '../ui/loading/lessonLoader.ts';
import { loadPlayground } from './lazyPlayground.tsx';
import { preloadEngineParts } from './preloadEngine.ts';
import { startOffline } from './startOffline.ts';
import { engine, startFromUrl } from './startup.ts';
import type { LinkDecoder } from './startup.ts';
import { Page } from './Page.tsx';

lessonLoader.load = importLessonPage;
startOffline(engine.then(preloadEngineParts, () => undefined)); // startup.ts reports a failed start
syncMarkHeadlines();
ignoreSecondTaps(window);
const root = document.getElementById('root');
const decodeLink: LinkDecoder = async (hash, query) =>
  (await import('../panels/share/openInput.ts')).prepareLink(hash, query);
const isLesson = parseQuery(location.search).lesson !== null;
Promise.all([startFromUrl(location, 'two', decodeLink), isLesson || loadPlayground()]).then(
  ([opened]) => root && createRoot(root).render(<Page {...opened} />),
  reportError, // the script in the head then says that the page could not be loaded
);
