// The content of the time bar's "More" menu: redo, replay, another seed, branches, single steps and zoom. It
// also holds the controls that the bar does not show.
import { ChevronLeft, ChevronRight, Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import type { ReactNode } from 'react';
import { controls, useLive, useStore } from '../../store/index.ts';
import type { LiveValues, StepUnit } from '../../store/index.ts';
import { Menu, MenuItem } from '../../ui/menu/Menu.tsx';
import { addStyles } from '../../ui/loading/addStyles.ts';
import { LiveText } from '../../ui/controls/LiveText.tsx';
import { useWords } from '../../ui/words.tsx';
import { actionText } from './actionText.ts';
import { exactClockText } from '../../ui/run/clock.ts';
import { EventButtons } from './EventButtons.tsx';
import { stepTo } from './seeking.ts';
import { SpeedSelect } from './SpeedSelect.tsx';
import { useBarSize } from './barSize.ts';
import { hasActed } from './hasActed.ts';
import { tryAnotherSeed, replay, restart } from './restart.ts';
import { useUndoButtons } from './UndoButtons.tsx';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { isZoomable } from './viewport.ts';
import { useTrackViewport, zoomTrack } from './viewportStore.ts';
import { Select } from '../../ui/controls/inputs.tsx';
import { Versions } from './Versions.tsx';
import styles from './timeMenu.css?inline';

addStyles(styles);

interface ItemProps {
  readonly name: string;
  readonly help: string;
  readonly onChoose: () => void;
}

const Item = ({ name, help, onChoose }: ItemProps) => (
  <MenuItem onChoose={onChoose}>
    {name} <small>{help}</small>
  </MenuItem>
);

function RunItems() {
  const words = useWords();
  const texts = words.time;
  const { undo, redo } = useStore((state) => state.branches);
  const { undone, hasUndo, hasRestart } = useUndoButtons();
  return (
    <Menu>
      {undone !== null && !hasUndo && <Item name={texts.undo} help={undone} onChoose={controls.undo} />}
      {redo && <Item name={texts.redo} help={actionText(words, redo.action)} onChoose={controls.redo} />}
      {useStore(hasActed) && undo && (
        <Item name={words.chapters.replay} help={texts.replayHelp} onChoose={replay} />
      )}
      {!hasRestart && <Item name={texts.restart} help={texts.restartHelp} onChoose={restart} />}
      <Item name={texts.otherChances} help={texts.otherChancesHelp} onChoose={tryAnotherSeed} />
    </Menu>
  );
}

interface RowProps {
  readonly name: ReactNode;
  readonly children: ReactNode;
}

const Row = ({ name, children }: RowProps) => (
  <div className="time-row">
    <span>{name}</span>
    {children}
  </div>
);

const units = ['note', 'message', 'cron'] as const satisfies readonly StepUnit[];
const instantOf = ({ at }: LiveValues): string => exactClockText(at);

function StepControls() {
  const [unit, setUnit] = useState<(typeof units)[number]>('note');
  const texts = useWords().time;
  return (
    <fieldset>
      <legend>
        {texts.steps} <LiveText read={instantOf} />
      </legend>
      <Row
        name={
          <Select
            aria-label={texts.steps}
            options={units.map((each) => [each, texts.units[each]])}
            value={unit}
            onChange={setUnit}
          />
        }
      >
        <IconButton
          icon={ChevronLeft}
          data-repeats="always"
          name={texts.previous(unit)}
          onClick={() => stepTo(unit, true)}
        />
        <IconButton
          icon={ChevronRight}
          data-repeats="always"
          name={texts.next(unit)}
          onClick={() => stepTo(unit, false)}
        />
      </Row>
    </fieldset>
  );
}

function ZoomControls() {
  const texts = useWords().time;
  const { whole } = useTrackViewport();
  const isLongRun = useLive(({ end }) => isZoomable(end));
  if (whole && !isLongRun) return null;
  return (
    <fieldset>
      <Row name={texts.zoom}>
        <IconButton icon={Minus} data-repeats="always" name={texts.zoomOut} onClick={() => zoomTrack(2)} />
        <IconButton icon={Plus} data-repeats="always" name={texts.zoomIn} onClick={() => zoomTrack(0.5)} />
      </Row>
    </fieldset>
  );
}

export function TimeMenu() {
  const { transport } = useWords().labels;
  const size = useBarSize();
  const isLive = useStore((state) => state.isLive);
  const versions = useStore(({ branches }) => branches.all.length);
  return (
    <div className="time-menu">
      {size !== 'wide' && !isLive && (
        <Row name={transport.speed}>
          <SpeedSelect />
        </Row>
      )}
      {size === 'small' && (
        <Row name={transport.events}>
          <EventButtons />
        </Row>
      )}
      <RunItems />
      {versions > 1 && <Versions />}
      <StepControls />
      <ZoomControls />
    </div>
  );
}
