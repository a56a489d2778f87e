// The panel beside the board: the settings of one design, and the buttons that play it.
import { useId } from 'react';
import { sideLetters } from '../../export/comparison/sides.ts';
import { SettingOptions } from '../../web/panels/menus/SettingOptions.tsx';
import type { Design } from '../design.ts';
import { failingBeforeFault, worstOf } from '../scorecard.ts';
import { explanationOf } from '../texts/index.ts';
import { worldOf } from '../world.ts';
import { changeDesign, chooseEdited, showDesigns, undo, useOpenDesigns } from './openDesigns.ts';
import { playDesign, watchBox } from './playRun.ts';
import { AllSettings } from './settings/AllSettings.tsx';
import { DesignText } from './settings/DesignText.tsx';
import { MainSettings } from './settings/MainSettings.tsx';
import { UndoButton } from './UndoButton.tsx';
import type { Scorecard } from './useScorecard.ts';
import { useDesignTexts } from './useTexts.ts';
import { Fold } from '../../web/ui/controls/Fold.tsx';

function EditedSwitch({ edited }: { readonly edited: number }) {
  const { page } = useDesignTexts();
  const id = useId();
  const names = sideLetters.map(page.design);
  return (
    <>
      <span id={`${id}-name`} hidden>
        {page.edited}
      </span>
      <SettingOptions
        id={id}
        options={new Map(names.map((name, index) => [name, index]))}
        shown={names[edited] ?? ''}
        onChoose={chooseEdited}
      />
    </>
  );
}

function UsualChoice({ designs }: { readonly designs: readonly Design[] }) {
  const { title, sentinel, cluster } = useDesignTexts().page.usualChoice;
  const deployments = designs.map(({ config }) => config.deployment);
  if (!deployments.includes('sentinel') || !deployments.includes('cluster')) return null;
  return (
    <section className="design-prose">
      <h3>{title}</h3>
      <p>{sentinel}</p>
      <p>{cluster}</p>
    </section>
  );
}

export function DesignPanel({
  design,
  scorecard,
}: {
  readonly design: Design;
  readonly scorecard: Scorecard;
}) {
  const texts = useDesignTexts();
  const { page, settings, scorecard: score } = texts;
  const { designs, edited, past } = useOpenDesigns();
  const props = { design, onChange: (changed: Design) => changeDesign(edited, changed) };
  const canRun = worldOf(design) !== null;
  const worst =
    scorecard.status === 'done' && (failingBeforeFault(scorecard.scored) ?? worstOf(scorecard.scored));
  const why =
    worst && !failingBeforeFault(scorecard.scored) && explanationOf(design, scorecard.scored, texts);
  return (
    <aside className="design-panel" aria-label={settings.name}>
      <div className="design-panel-body">
        <div className="design-tools">
          {designs.length > 1 ? (
            <EditedSwitch edited={edited} />
          ) : (
            <button
              type="button"
              aria-disabled={!canRun}
              onClick={() => canRun && showDesigns([design, design])}
            >
              {page.compare}
            </button>
          )}
          <UndoButton onUndo={past.length > 0 ? undo : null} />
        </div>
        <MainSettings {...props} />
        <UsualChoice designs={designs} />
        <AllSettings {...props} />
        <Fold title={settings.asText}>{() => <DesignText {...props} />}</Fold>
        <Fold title={score.notTested.title}>
          <p className="design-prose">{score.notTested.text}</p>
        </Fold>
      </div>
      <p className="design-why">{why}</p>
      <div className="design-foot">
        <button type="button" className="large" aria-disabled={!canRun} onClick={() => playDesign(design)}>
          {page.play}
        </button>
        <button
          type="button"
          className="large primary"
          aria-disabled={!worst}
          onClick={() => worst && watchBox(worst)}
        >
          {page.watchWorst}
        </button>
      </div>
    </aside>
  );
}
