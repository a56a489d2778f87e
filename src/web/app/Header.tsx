// The playground's header: the current scenario and its Redis version, Learn, Present, Tools, Share, and a
// menu for everything else.
import { controls, useStore } from '../store';
import { lazyComponent } from '../ui/lazyComponent';
import { PopoverButton } from '../ui/menu/PopoverButton';
import { RunVersion } from '../ui/RunVersion';
import { ShareButton, VersionButton, CatalogueButton } from './headerButtons';
import { PageMenu, ToolsMenu } from './headerMenus';
import { useWords } from '../ui/words';

const BackToLesson = lazyComponent(
  () => import('../panels/learn').then((module) => module.BackToLesson),
  null,
);

export function Header() {
  const { labels } = useWords();
  const isInLesson = useStore(({ opened }) => opened?.world.lesson !== undefined);
  return (
    <header className="header">
      <h1 className="logo">
        hash<span>slot</span>
      </h1>
      <CatalogueButton />
      <RunVersion />
      <VersionButton />
      <div className="header-end">
        {isInLesson ? (
          <BackToLesson />
        ) : (
          <button type="button" className="plain" onClick={() => controls.showPanel('learn')}>
            {labels.page.learn}
          </button>
        )}
        <button type="button" className="plain present-door" onClick={() => controls.setPresenting(true)}>
          {labels.page.present}
        </button>
        <PopoverButton label={labels.page.tools} className="tools-door">
          <ToolsMenu />
        </PopoverButton>
        <ShareButton />
        <PopoverButton name={labels.page.menu} label="•••" isDialog>
          <PageMenu />
        </PopoverButton>
      </div>
    </header>
  );
}
