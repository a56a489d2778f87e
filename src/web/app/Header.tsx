// The playground's header: the button that opens the catalogue, the Redis version, the view switch, Present,
// Tools, Share, and a menu for everything else.
import { Ellipsis } from 'lucide-react';
import { importBackToDesign } from '../../design/page/lazy.ts';
import { importLessonPage } from '../../lessons/page/lazy.ts';
import { ViewSwitch } from '../panels/sequence/ViewSwitch.tsx';
import { useHasViews } from '../panels/stage/availableControls.ts';
import { controls, useStore } from '../store/index.ts';
import { CatalogueButton } from '../ui/controls/CatalogueButton.tsx';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';
import { PopoverButton } from '../ui/menu/PopoverButton.tsx';
import { RunVersion } from '../ui/controls/RunVersion.tsx';
import { PageMenu, ToolsMenu } from './lazyMenus.ts';
import { useWords } from '../ui/words.tsx';

const BackToLesson = lazyComponent(() => importLessonPage().then((module) => module.BackToLesson), null);

const BackToDesign = lazyComponent(() => importBackToDesign().then((module) => module.BackToDesign), null);

export function Header() {
  const { page } = useWords().labels;
  const { open } = useDialogs();
  const isInLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  const isFromDesign = useStore(({ opened }) => opened?.world.design === 'run');
  const hasViews = useHasViews();
  const presenting = useStore((state) => state.presenting);
  return (
    <header className="header" data-lesson={isInLesson || isFromDesign}>
      <h1 className="logo">
        hash<span>slot</span>
      </h1>
      <CatalogueButton className="world-door" />
      <RunVersion />
      {hasViews && !presenting && <ViewSwitch />}
      <div className="header-end">
        {isInLesson && <BackToLesson />}
        {isFromDesign && <BackToDesign />}
        <button type="button" className="quiet present-door" onClick={() => controls.setPresenting(true)}>
          {page.present}
        </button>
        <PopoverButton label={page.tools} className="quiet tools-door">
          <ToolsMenu />
        </PopoverButton>
        <button
          type="button"
          className="quiet share-door"
          aria-haspopup="dialog"
          onClick={() => open('share')}
        >
          {page.share}
        </button>
        <PopoverButton name={page.menu} label={<Ellipsis />} className="icon quiet" isDialog>
          <PageMenu />
        </PopoverButton>
      </div>
    </header>
  );
}
