// The root component of index.html. It shows the playground, a lesson or the design board.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { importDesignPage } from '../../design/page/lazy.ts';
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
import { CommonMenu } from './lazyMenus.ts';
import { LanguageProvider } from '../ui/words.tsx';
import { LazyPlayground, usePreloadedPlayground } from './lazyPlayground.tsx';

const Course = lazyComponent(() => importLessonPage().then((module) => module.Course), <LessonsLoadError />);

const DesignPage = lazyComponent(() => importDesignPage().then((module) => module.DesignPage));

/** The frame of a page that stands in for the playground: a lesson, or the design board. */
function ProductPage({ fallen, children }: Pick<StartupResult, 'fallen'> & { readonly children: ReactNode }) {
  const presenting = useStore((state) => state.presenting);
  usePreloadedPlayground();
  return (
    <div className="course" data-presenting={presenting}>
      <PageNotices />
      {children}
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
  const showsBoard = useStore(({ opened }) => (opened ? opened.world.design === 'board' : query.design));
  useEffect(() => startAutosave(stored), [stored]);
  useCatalogueForUnknownLesson(query);
  return (
    <>
      {showsBoard || showsLessons ? (
        <ProductPage fallen={fallen}>
          {!showsBoard && <PrerenderedTourStep />}
          {showsBoard ? <DesignPage menu={<CommonMenu />} /> : <Course menu={<CommonMenu />} />}
        </ProductPage>
      ) : (
        <LazyPlayground fallen={fallen} />
      )}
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
