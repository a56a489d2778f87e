// The Terminal tool: tabbed windows with redis-cli, or with a shell in the lab. A new window shows its prompt
// at once, but the run learns of it only when its first line opens the connection.
import { ArrowDown, ArrowUp, X } from 'lucide-react';
import { useTerminalRequests } from './keyFieldHandover.ts';
import { useState } from 'react';
import type { KeyboardEvent } from 'react';
import type { TerminalTexts } from '../../../i18n/index.ts';
import { terminalTextsOf } from '../../../i18n/lazy/terminal.ts';
import type { Screen } from '../../../runs/rediscli/index.ts';
import { controls } from '../../store/index.ts';
import { isOpenedByUser } from '../../ui/keyboard/focus.ts';
import { useRunState } from '../../ui/run/runStores.tsx';
import { TerminalFileEditor } from './TerminalFileEditor.tsx';
import { TerminalScreen } from './TerminalScreen.tsx';
import { useTerminalWindows } from './useTerminalWindows.ts';
import { isClientName, isSentinelName, shownName } from '../../../engine/names.ts';
import { traitsOf } from '../../../engine/versions/index.ts';
import { IconButton } from '../../ui/controls/IconButton.tsx';
import { useWords } from '../../ui/words.tsx';
import { Select, Checkbox } from '../../ui/controls/inputs.tsx';

type WindowsState = ReturnType<typeof useTerminalWindows>;

interface Props {
  readonly terminal: WindowsState;
  readonly texts: TerminalTexts;
}

/**
 * The button that opens another window. It is hidden while the current one still waits for its first line.
 */
function NewWindowButton({ terminal: { isWaiting, more }, texts }: Props) {
  if (isWaiting) return null;
  return (
    <button type="button" className="quiet terminal-more" onClick={more}>
      {texts.more}
    </button>
  );
}

function Tabs({ terminal, texts }: Props) {
  const { windows, names, current, choose, close } = terminal;
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0;
    const at = windows.findIndex((screen) => screen === current);
    const next = windows[(at + step + windows.length) % windows.length];
    if (step === 0 || !next) return;
    event.preventDefault();
    choose(next.name);
    document.getElementById(`terminal-tab-${next.name}`)?.focus();
  };
  return (
    <div className="terminal-tabs">
      <div role="tablist" aria-label={texts.windows}>
        {windows.map((screen) => (
          <button
            key={screen.name}
            type="button"
            role="tab"
            id={`terminal-tab-${screen.name}`}
            aria-selected={screen === current}
            aria-controls="terminal-panel"
            tabIndex={screen === current ? 0 : -1}
            onClick={() => choose(screen.name)}
            onKeyDown={onKeyDown}
          >
            {names.get(screen.name)}
          </button>
        ))}
      </div>
      {current && (
        <IconButton
          icon={X}
          name={texts.close(names.get(current.name) ?? '')}
          onClick={() => close(current.name)}
        />
      )}
      <NewWindowButton terminal={terminal} texts={texts} />
    </div>
  );
}

/** The controls that choose the process to which the first line connects, and whether to follow redirects. */
function ConnectionOptions({ terminal: { targets, target, wish, setWish }, texts }: Props) {
  const slotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  return (
    <>
      <label>
        <span className="unseen">{texts.to}</span>
        <Select
          options={targets.map(({ name, address }) => [
            name,
            address === '' ? texts.client(shownName(name)) : name,
          ])}
          value={target.name}
          onChange={(name) => setWish({ ...wish, target: name })}
        />
      </label>
      {slotted && target.address !== '' && (
        <Checkbox
          className="terminal-follow"
          label={texts.follow}
          checked={wish.follows}
          onChange={(follows) => setWish({ ...wish, follows })}
        />
      )}
    </>
  );
}

function WindowHeader({ terminal, texts }: Props) {
  const { windows, current, names, isWaiting, isLab } = terminal;
  const choosesServer = isWaiting && !isLab;
  if (!choosesServer && windows.length > 1) return null;
  return (
    <div className="control-row terminal-head">
      {choosesServer ? (
        <ConnectionOptions terminal={terminal} texts={texts} />
      ) : (
        <span>{current && names.get(current.name)}</span>
      )}
      {windows.length === 1 && <NewWindowButton terminal={terminal} texts={texts} />}
    </div>
  );
}

const touchKeys = [
  ['Tab', 'Tab'],
  ['ArrowUp', <ArrowUp key="up" />],
  ['ArrowDown', <ArrowDown key="down" />],
] as const;

/** Focuses and returns the input of the terminal that contains `button`. */
function focusLine(button: HTMLElement): HTMLInputElement | null {
  const field = button.closest('.terminal')?.querySelector<HTMLInputElement>('.terminal-entry input');
  field?.focus();
  return field ?? null;
}

/** Dispatches a key press to the input, for on-screen keyboards that lack the key. */
function dispatchKey(button: HTMLElement, key: string): void {
  focusLine(button)?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
}

function TouchKeys({ texts, interrupt }: Pick<Props, 'texts'> & { readonly interrupt: () => void }) {
  return (
    <span className="terminal-touch">
      {touchKeys.map(([key, sign]) => (
        <button
          key={key}
          type="button"
          aria-label={texts.touch[key]}
          onMouseDown={(event) => event.preventDefault()} // keeps the keyboard on the screen open
          onClick={(event) => dispatchKey(event.currentTarget, key)}
        >
          {sign}
        </button>
      ))}
      <button type="button" onClick={interrupt}>
        {texts.interrupt}
      </button>
    </span>
  );
}

const suggestedCommands = {
  cluster: ['SET foo bar', 'CLUSTER NODES', 'CLUSTER SLOTS'],
  servers: ['SET foo bar', 'ROLE', 'INFO replication'],
  sentinels: ['SENTINEL MASTERS', 'SENTINEL CKQUORUM mymaster'],
} as const;

/** Buttons with suggested first commands. */
function Suggestions({ terminal: { target, type, isLab }, texts }: Props) {
  const slotted = useRunState(({ run }) => run?.config.deployment === 'cluster');
  const kind = slotted ? 'cluster' : isSentinelName(target.name) ? 'sentinels' : 'servers';
  const prefix = useRunState(({ run }) => (run ? traitsOf(run.config).programPrefix : 'redis'));
  const lines = isLab ? [`${prefix}-server --port 7000 &`, 'help'] : suggestedCommands[kind];
  return (
    <p className="terminal-try">
      {texts.try}{' '}
      {lines.map((line) => (
        <button
          key={line}
          type="button"
          className="term"
          onClick={({ currentTarget }) => {
            type(line);
            focusLine(currentTarget);
          }}
        >
          <code>{line}</code>
        </button>
      ))}
    </p>
  );
}

/**
 * Whether the input should take the focus. It does if the user opened the tool, except on a touch screen,
 * where that would open the keyboard.
 */
const shouldAutofocus = (): boolean => isOpenedByUser() && !matchMedia('(pointer: coarse)').matches;

interface WindowProps extends Props {
  readonly screen: Screen;
  readonly isNew: boolean;
}

function TerminalWindow({ terminal, screen, isNew, texts }: WindowProps) {
  const { name } = screen;
  const { generation, names, type } = terminal;
  const playing = useRunState((state) => state.playing);
  const [cleared, setCleared] = useState({ generation, to: -1 });
  const interrupt = () => {
    if (!isClientName(name) && !terminal.isWaiting) controls.interrupt(name);
  };
  const [hasEdited, setEdited] = useState(false);
  const { editor } = screen;
  return (
    <div className="terminal-panel" id="terminal-panel">
      {editor && (
        <TerminalFileEditor
          key={editor.file + editor.text}
          screen={screen}
          {...editor}
          texts={texts}
          onClose={() => setEdited(true)}
        />
      )}
      {/* Hidden, so that a line that is being typed stays. */}
      <div className="terminal-panel" hidden={editor !== undefined}>
        <TerminalScreen
          screen={screen}
          name={names.get(name) ?? name}
          isNew={(isNew || hasEdited) && !editor}
          texts={texts}
          playing={playing}
          clearedTo={cleared.generation === generation ? cleared.to : -1}
          clear={() => setCleared({ generation, to: screen.keys })}
          type={type}
          interrupt={interrupt}
        />
        {terminal.isWaiting && <Suggestions terminal={terminal} texts={texts} />}
        <p className="terminal-keys">
          <span id="terminal-keys">{texts.keys}</span>
          <TouchKeys texts={texts} interrupt={interrupt} />
        </p>
      </div>
    </div>
  );
}

export function TerminalTool({ showsClients = false }: { readonly showsClients?: boolean }) {
  const texts = terminalTextsOf(useWords());
  const terminal = useTerminalWindows(showsClients);
  useTerminalRequests(terminal);
  const [isNew, setNew] = useState(shouldAutofocus);
  const { windows, current } = terminal;
  const isOpen = useRunState(({ run }) => run !== null);
  if (!current || !isOpen) return null;
  const focusingTerminal = { ...terminal, more: () => (setNew(true), terminal.more()) };
  return (
    <div className="terminal">
      {windows.length > 1 && <Tabs terminal={terminal} texts={texts} />}
      <WindowHeader terminal={focusingTerminal} texts={texts} />
      <TerminalWindow key={current.name} terminal={terminal} screen={current} isNew={isNew} texts={texts} />
    </div>
  );
}
