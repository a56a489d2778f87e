// The terminal inside a lesson step: one shell, in which a bare Redis command goes to the chosen server. To
// the run, it is a terminal like any other.
import { useMemo, useRef, useState } from 'react';
import type { RefObject } from 'react';
import { isClientName } from '../../../engine/names.ts';
import { withIds } from '../../play/solution.ts';
import { openingLine } from '../../../runs/rediscli/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { defaultTerminalTarget } from '../../../story/commands/sender.ts';
import { controls, frames, useStore } from '../../../web/store/index.ts';
import { useRunState, useRunStores } from '../../../web/ui/run/runStores.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { startsWithRedisCommand, useTerminalScreens } from '../../../web/panels/terminal/screens.ts';
import { TerminalScreen } from '../../../web/panels/terminal/TerminalScreen.tsx';
import type { TerminalInputHandle } from '../../../web/panels/terminal/TerminalScreen.tsx';
import { pendingWindowScreen } from '../../../web/panels/terminal/windows.ts';
import { hasActed } from '../../../web/panels/time/hasActed.ts';
import { CommandChips } from './CommandChips.tsx';
import { learnTextsOf } from '../../../i18n/lazy/learn.ts';
import { terminalTextsOf } from '../../../i18n/lazy/terminal.ts';

/** The target that means "any server": redis-cli then follows redirects. */
const ANY_SERVER = '';
const SKIP_SECONDS = 5;

/**
 * Holds the name of the server that gets the terminal's commands. It changes only if the student chooses
 * another, or if it stops before the first command. The "Start again" button resets it.
 */
function useTargetServer(follows: boolean, subject: string | undefined) {
  const nodes = useRunState((state) => state.nodes);
  const selection = useRunState((state) => state.selection);
  const [studentChoice, choose] = useState(follows ? ANY_SERVER : null);
  const [lastSelection, setLastSelection] = useState(selection);
  if (selection !== lastSelection) {
    setLastSelection(selection);
    if (nodes.some(({ name }) => name === selection)) choose(selection);
  }
  const [defaultServer, setDefaultServer] = useState<string | null>(null);
  const acted = useStore(hasActed);
  const [hadActed, setHadActed] = useState(acted);
  if (acted !== hadActed) {
    setHadActed(acted);
    if (!acted) choose(follows ? ANY_SERVER : null);
  }
  const running = nodes.filter(({ process }) => process === 'up').map(({ name }) => name);
  const firstRunning =
    [acted ? defaultServer : null, subject, ...running].find((name) => name && running.includes(name)) ??
    null;
  if (firstRunning !== defaultServer) setDefaultServer(firstRunning);
  const chosen = studentChoice ?? defaultTerminalTarget(nodes, firstRunning);
  const server = nodes.find(
    ({ name }) => name === (chosen === ANY_SERVER ? defaultTerminalTarget(nodes, null) : chosen),
  );
  return { nodes, follows, choose, chosen, server };
}

function TargetSelect({ nodes, follows, chosen, choose }: ReturnType<typeof useTargetServer>) {
  const learn = learnTextsOf(useWords());
  return (
    <label>
      {learn.sendTo}{' '}
      <select value={chosen} onChange={(event) => choose(event.target.value)}>
        {follows && <option value={ANY_SERVER}>{learn.anyServer}</option>}
        {nodes.map(({ name, address, process }) => (
          <option key={name} value={name}>
            {name} · {process === 'up' ? address.slice(address.lastIndexOf(':') + 1) : learn.stopped[process]}
          </option>
        ))}
      </select>
    </label>
  );
}

/** The button that skips a few seconds ahead, since the run plays slowly even while little happens. */
function SkipAheadButton() {
  const learn = learnTextsOf(useWords());
  const skip = (): void => {
    controls.seek((frames.current()?.at ?? 0) + SKIP_SECONDS * 1e6);
    controls.play();
  };
  return (
    useStore(hasActed) && (
      <button type="button" className="quiet" onClick={skip}>
        {learn.skip(SKIP_SECONDS)}
      </button>
    )
  );
}

interface Props {
  /** Whether commands go to the server that owns their key, until the student chooses one. */
  readonly follows?: boolean;
  /** The server that gets the commands at first. */
  readonly subject?: string | undefined;
  /** Whether the terminal only shows what the lesson types. */
  readonly isReadOnly?: boolean;
  readonly isHidden?: boolean;
  readonly onSend?: (server: string) => void;
  readonly chips?: readonly string[] | undefined;
  readonly input?: RefObject<TerminalInputHandle | null>;
}

function InterruptButton({ onPress }: { readonly onPress: () => void }) {
  const terminal = terminalTextsOf(useWords());
  return (
    <button type="button" className="quiet" onClick={onPress}>
      {terminal.interrupt}
    </button>
  );
}

export function StepTerminal(props: Props) {
  const { follows = false, subject, isReadOnly = false, isHidden, chips, input: parentInput, onSend } = props;
  const ownInput = useRef<TerminalInputHandle>(null);
  const input = parentInput ?? ownInput;
  const { labels } = useWords();
  const learn = learnTextsOf(useWords());
  const terminal = terminalTextsOf(useWords());
  const texts = useMemo(() => ({ ...terminal, held: learn.held, still: '' }), [terminal, learn]); // the first line starts time
  const { screens, generation } = useTerminalScreens(useRunStores());
  const playing = useRunState((state) => state.playing);
  const isLab = useRunState(({ run }) => run?.config.lab === true);
  const acted = useStore(hasActed);
  const target = useTargetServer(follows, subject);
  const lastServer = useRef<string>(undefined);
  const [cleared, setCleared] = useState({ generation, to: -1 });
  const screen =
    screens.find(({ name, closed }) => !closed && !isClientName(name)) ??
    pendingWindowScreen(screens, null, false);
  const isShell = screen.prompt === '$ ' || screen.prompt === null;
  const interrupt = (): void => controls.interrupt(screen.name);
  const type = (text: string): void => {
    const { nodes, chosen, server } = target;
    const to = isShell && !isLab && startsWithRedisCommand(text) ? server : undefined;
    const isLastServerDown = nodes.some(
      ({ name, process }) => name === lastServer.current && process !== 'up',
    );
    if (screen.prompt === null && isLastServerDown) interrupt(); // a machine without power never refuses the connection
    lastServer.current = to?.name;
    target.choose(chosen);
    onSend?.(chosen);
    const line = to ? `${openingLine(to, chosen === ANY_SERVER)} ${text.trim()}` : text;
    controls.typeLines(screen.name, toBytes(isShell ? withIds(line, nodes) : line));
  };
  return (
    <div
      className="step-terminal"
      hidden={isHidden}
      data-used={!isReadOnly && screen.lines.length > 2 && acted}
    >
      {!isReadOnly && (
        <div className="control-row terminal-head">
          {isShell && !isLab && <TargetSelect {...target} />}
          {screen.prompt !== '$ ' && <InterruptButton onPress={interrupt} />}
          <SkipAheadButton />
        </div>
      )}
      {chips && !isReadOnly && (
        <CommandChips chips={chips} send={type} fill={(line) => input.current?.fill(line)} />
      )}
      <TerminalScreen
        {...{ screen, texts, playing, isReadOnly, type, interrupt, input }}
        name={labels.tools.terminal}
        isNew={false}
        placeholder={learn.example}
        clearedTo={cleared.generation === generation ? cleared.to : -1}
        clear={() => setCleared({ generation, to: screen.keys })}
      />
    </div>
  );
}
