// The root component of index.html. It shows either the playground or the lessons.
import { useEffect } from 'react';
import { importLessonPage } from '../../lessons/page/lazy.ts';
import { defaultPanelOf, openPanelOf, useStore } from '../store/index.ts';
import type { State } from '../store/index.ts';
import { DialogProvider } from '../ui/dialogs/dialogs.tsx';
import { PrerenderedTourStep } from './PrerenderedTourStep.tsx';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { PageNotices } from './Offline.tsx';
import type { StartupResult } from './startup.ts';
import { AddressSync } from '../panels/share/AddressSync.tsx';
import { Announcer } from './Announcer.tsx';
import { DropTarget } from '../panels/share/DropTarget.tsx';
import { CurrentDialog } from './CurrentDialog.tsx';
import { FloatingRefusal } from '../panels/key/Answer.tsx';
import { RefusedLinkPage } from '../panels/share/RefusedLinkPage.tsx';
import { ShareNotices } from '../panels/share/ShareNotices.tsx';
import { startAutosave } from '../panels/time/autosave.ts';
import { LessonsLoadError } from '../ui/loading/LessonsLoadError.tsx';
import { DownloadNotice } from '../ui/notices/DownloadNotice.tsx';
import { UrlProblemNotices, ErrorBanner } from '../ui/notices/ErrorBanner.tsx';
import { useCatalogueForUnknownLesson } from './useCatalogueForUnknownLesson.ts';
import { CommonMenu } from './headerMenus.tsx';
import { LanguageProvider } from '../ui/words.tsx';
import { LazyPlayground, usePreloadedPlayground } from './lazyPlayground.tsx';

const Course = lazyComponent(() => importLessonPage().then((module) => module.Course), <LessonsLoadError />);

function CoursePage({ fallen }: Pick<StartupResult, 'fallen'>) {
  const presenting = useStore((state) => state.presenting);
  usePreloadedPlayground();
  return (
    <div className="course" data-presenting={presenting}>
      <PageNotices />
      <PrerenderedTourStep />
      <Course menu={<CommonMenu />} />
      <div className="trouble" role="status">
        <UrlProblemNotices fallen={fallen} />
        <ErrorBanner />
        <FloatingRefusal />
        <DownloadNotice />
        <ShareNotices />
      </div>
      <Announcer />
      <CurrentDialog />
    </div>
  );
}

/**
 * Whether the page shows the lessons instead of the playground. Present has no tools, so there a task is
 * always shown as its lesson.
 */
function showsLessonPage({ settings, opened, presenting }: State): boolean {
  return defaultPanelOf(opened?.world) === 'lesson' && (openPanelOf(settings) === 'lesson' || presenting);
}

function PageContent({ fallen, query, stored = null }: StartupResult) {
  const showsLessons = useStore((state) => (state.opened ? showsLessonPage(state) : query.lesson !== null));
  useEffect(() => startAutosave(stored), [stored]);
  useCatalogueForUnknownLesson(query);
  return (
    <>
      {showsLessons ? <CoursePage fallen={fallen} /> : <LazyPlayground fallen={fallen} />}
      <AddressSync />
      <DropTarget />
    </>
  );
}

export function Page(opened: StartupResult) {
  const { refusal } = opened;
  return (
    <LanguageProvider>
      <DialogProvider>
        {refusal ? <RefusedLinkPage refusal={refusal} /> : <PageContent {...opened} />}
      </DialogProvider>
    </LanguageProvider>
  );
}
