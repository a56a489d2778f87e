// The content of the time bar's "More" menu: start again, another seed, undo, branches, single steps and
// zoom. It also holds the controls that do not fit into a narrow bar.
import { useState } from 'react';
import type { ReactNode } from 'react';
import { controls, useLive, useStore } from '../../store';
import type { Latest, StepBy } from '../../store';
import { Menu, MenuItem } from '../../ui/menu/Menu';
import { part } from '../../ui/part';
import { LatestText } from '../../ui/live';
import { useWords } from '../../ui/words';
import { actionText } from './actionText';
import { exactText } from '../../ui/clock';
import { Events } from './Events';
import { stepTo } from './moves';
import { Speed } from './Speed';
import { useBarSize } from './barSize';
import { otherChances, restart } from './runs';
import { isLong } from './view';
import { useView, zoom } from './window';

const Versions = part(() => import('./Versions').then((part) => part.Versions));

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

function Undoings() {
  const words = useWords();
  const texts = words.time;
  const { undo, redo } = useStore((state) => state.branches);
  return (
    <>
      {undo && <Item name={texts.undo} help={actionText(words, undo.action)} onChoose={controls.undo} />}
      {redo && <Item name={texts.redo} help={actionText(words, redo.action)} onChoose={controls.redo} />}
    </>
  );
}

function Runs() {
  const texts = useWords().time;
  return (
    <Menu>
      <Item name={texts.restart} help={texts.restartHelp} onChoose={restart} />
      <Item name={texts.otherChances} help={texts.otherChancesHelp} onChoose={otherChances} />
      <Undoings />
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

interface SignProps {
  readonly sign: string;
  readonly label: string;
  readonly onClick: () => void;
}

const Sign = ({ sign, label, onClick }: SignProps) => (
  <button type="button" aria-label={label} onClick={onClick}>
    {sign}
  </button>
);

const units = ['note', 'message', 'cron'] as const satisfies readonly StepBy[];
const instantOf = ({ at }: Latest): string => exactText(at);

function Steps() {
  const [unit, setUnit] = useState<(typeof units)[number]>('note');
  const texts = useWords().time;
  return (
    <fieldset>
      <legend>
        {texts.steps} <LatestText read={instantOf} />
      </legend>
      <Row
        name={
          <select
            aria-label={texts.steps}
            value={unit}
            onChange={({ target }) => setUnit(units[target.selectedIndex] ?? 'note')}
          >
            {units.map((each) => (
              <option key={each} value={each}>
                {texts.units[each]}
              </option>
            ))}
          </select>
        }
      >
        <Sign sign="‹" label={texts.previous(unit)} onClick={() => stepTo(unit, true)} />
        <Sign sign="›" label={texts.next(unit)} onClick={() => stepTo(unit, false)} />
      </Row>
    </fieldset>
  );
}

function Zoom() {
  const texts = useWords().time;
  const { whole } = useView();
  const isLongRun = useLive(({ end }) => isLong(end));
  if (whole && !isLongRun) return null;
  return (
    <fieldset>
      <Row name={texts.zoom}>
        <Sign sign="−" label={texts.zoomOut} onClick={() => zoom(2)} />
        <Sign sign="+" label={texts.zoomIn} onClick={() => zoom(0.5)} />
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
          <Speed />
        </Row>
      )}
      {size === 'small' && (
        <Row name={transport.events}>
          <Events />
        </Row>
      )}
      <Runs />
      {versions > 1 && <Versions />}
      <Steps />
      <Zoom />
    </div>
  );
}
