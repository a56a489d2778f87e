// The head of the page: the present world and its version, the tools, sharing, and a menu for everything else.
import { controls } from '../store';
import { PopoverButton } from '../ui/PopoverButton';
import { RunVersion } from '../ui/RunVersion';
import { Share, VersionButton, WorldButton, Yours } from './headButtons';
import { PageMenu, ToolsMenu } from './menus';
import { useWords } from '../ui/words';

export function Header() {
  const { labels } = useWords();
  return (
    <header className="header">
      <h1 className="logo">
        hash<span>slot</span>
      </h1>
      <WorldButton />
      <RunVersion />
      <VersionButton />
      <div className="header-end">
        <button type="button" className="plain" onClick={() => controls.show('learn')}>
          {labels.page.learn}
        </button>
        <Yours />
        <PopoverButton label={labels.page.tools} className="tools-door">
          <ToolsMenu />
        </PopoverButton>
        <Share />
        <PopoverButton name={labels.page.menu} label="•••">
          <PageMenu />
        </PopoverButton>
      </div>
    </header>
  );
}
