// The page of the design board: one design or two side by side, and the panel with their settings.
import { Ellipsis, X } from 'lucide-react';
import { useEffect, useLayoutEffect } from 'react';
import type { CSSProperties, ReactNode } from 'react';
import { sideLetters } from '../../export/comparison/sides.ts';
import { countEach } from '../../runs/lists.ts';
import { controls, useStore } from '../../web/store/index.ts';
import { CatalogueButton } from '../../web/ui/controls/CatalogueButton.tsx';
import { PresentKeys } from '../../web/ui/keyboard/PresentKeys.tsx';
import { PopoverButton } from '../../web/ui/menu/PopoverButton.tsx';
import { IconButton } from '../../web/ui/controls/IconButton.tsx';
import { useWords } from '../../web/ui/words.tsx';
import { MAX_SERVERS_AS_PIECES, serverCount } from '../design.ts';
import type { Design } from '../design.ts';
import { faults } from '../faults.ts';
import { DesignPanel } from './DesignPanel.tsx';
import { changeDesign, followOpenedRuns, showDesigns, useOpenDesigns } from './openDesigns.ts';
import { ShareDesignButton } from './share/ShareDesignButton.tsx';
import { useScorecard } from './useScorecard.ts';
import { useDesignTexts } from './useTexts.ts';
import { Workbench } from './Workbench.tsx';

/** Counts the rows of two pieces that the fullest zone needs. Side by side, all zones get that height. */
function styleOf(designs: readonly Design[]): CSSProperties {
  const counts = designs
    .filter((design) => serverCount(design) <= MAX_SERVERS_AS_PIECES)
    .flatMap(({ pieces }) => [...countEach(pieces.map(({ zone }) => zone)).values()]);
  return { '--piece-rows': Math.ceil(Math.max(1, ...counts) / 2) } as CSSProperties;
}

function SideHeading({ index }: { readonly index: number }) {
  const { page } = useDesignTexts();
  const { designs, edited } = useOpenDesigns();
  const letter = sideLetters[index] ?? '';
  return (
    <p className="design-side" data-edited={index === edited}>
      <strong>{page.design(letter)}</strong>
      <IconButton
        icon={X}
        name={page.close(letter)}
        onClick={() => showDesigns(designs.toSpliced(index, 1))}
      />
    </p>
  );
}

/** `menu` has the entries that the ••• menu shares with the playground's. */
export function DesignPage({ menu }: { readonly menu: ReactNode }) {
  const { labels, topics } = useWords();
  const opened = useStore((state) => state.opened);
  const isPresenting = useStore(({ presenting }) => presenting);
  const { designs, edited } = useOpenDesigns();
  useLayoutEffect(followOpenedRuns, [opened]);
  useEffect(() => {
    document.title = `${topics.designYourOwn} · Hashslot`;
    return () => void (document.title = labels.page.title);
  }, [topics, labels]);
  const scorecards = [
    useScorecard(designs[0], faults, designs.length),
    useScorecard(designs[1], faults, designs.length),
  ] as const;
  const [design, scorecard] = [designs[edited], scorecards[edited]];
  return (
    <div className="design" data-sides={designs.length} style={styleOf(designs)}>
      <header className="header" data-lesson={false}>
        <h1 className="logo">
          hash<span>slot</span>
        </h1>
        <CatalogueButton className="world-door" />
        <div className="header-end">
          <button
            type="button"
            className="quiet present-door"
            onClick={() => controls.setPresenting(!isPresenting)}
          >
            {isPresenting ? labels.page.endPresent : labels.page.present}
          </button>
          <ShareDesignButton
            className="quiet"
            label={labels.page.share}
            designs={designs}
            scorecards={scorecards}
          />
          <PopoverButton name={labels.page.menu} label={<Ellipsis />} className="quiet icon" isDialog>
            {menu}
          </PopoverButton>
        </div>
      </header>
      <main className="design-main">
        {designs.map((each, index) => (
          <Workbench
            key={index}
            design={each}
            scorecard={scorecards[index] ?? scorecards[0]}
            heading={designs.length > 1 && <SideHeading index={index} />}
            onChange={(changed) => changeDesign(index, changed)}
          />
        ))}
      </main>
      {design && scorecard && <DesignPanel design={design} scorecard={scorecard} />}
      {isPresenting && <PresentKeys />}
    </div>
  );
}
