// The terminal inside a step: one shell, in which a bare Redis command goes to the chosen server. It is a terminal of the run like any other.
import { useMemo, useState } from 'react';
import { isClientName } from '../../../engine/names';
import { withIds } from '../../../lessons/solution';
import { openingLine } from '../../../runs/rediscli';
import { toBytes } from '../../../runs/transcript/bytes';
import { controls } from '../../store';
import { useRunState, useRunStores } from '../../ui/runStores';
import { useWords } from '../../ui/words';
import { isCommand, useScreens } from '../terminal/screens';
import { TerminalScreen } from '../terminal/TerminalScreen';
import { nextWindow, usualTarget } from '../terminal/windows';

/** In the place of a server's name: redis-cli follows redirects. */
const ANY = '';

function useTarget(follows: boolean) {
  const nodes = useRunState((state) => state.nodes);
  const selection = useRunState((state) => state.selection);
  const [chosen, choose] = useState(follows ? ANY : null);
  if (chosen === null && nodes.length > 0) choose(usualTarget(nodes, null));
  const [selected, setSelected] = useState(selection);
  if (selection !== selected) {
    setSelected(selection);
    if (nodes.some(({ name }) => name === selection)) choose(selection ?? chosen);
  }
  const server = nodes.find(({ name }) => name === (chosen === ANY ? usualTarget(nodes, null) : chosen));
  return { nodes, choose, chosen, prefix: server && openingLine(server, chosen === ANY) };
}

interface Props {
  /** Commands go to the server of their key, until the student chooses one. */
  readonly follows?: boolean;
  /** It only shows what the lesson types. */
  readonly isReadOnly?: boolean;
}

export function StepTerminal({ follows = false, isReadOnly = false }: Props) {
  const { labels, learn, terminal: texts } = useWords();
  const { screens, generation } = useScreens(useRunStores());
  const playing = useRunState((state) => state.playing);
  const isLab = useRunState(({ run }) => run?.config.lab === true);
  const { nodes, choose, chosen, prefix } = useTarget(follows);
  const ownTexts = useMemo(() => ({ ...texts, still: '' }), [texts]); // the first line starts time
  const [cleared, setCleared] = useState({ generation, to: -1 });
  const screen =
    screens.find(({ name, closed }) => !closed && !isClientName(name)) ?? nextWindow(screens, null, false);
  const isShell = screen.prompt === '$ ' || screen.prompt === null;
  const type = (text: string): void => {
    const line = isShell && !isLab && prefix && isCommand(text) ? `${prefix} ${text.trim()}` : text;
    controls.type(screen.name, toBytes(isShell ? withIds(line, nodes) : line));
  };
  return (
    <div className="step-terminal" data-read-only={isReadOnly}>
      {!isReadOnly && (
        <div className="terminal-head">
          {isShell && !isLab && (
            <label>
              {learn.sendTo}{' '}
              <select value={chosen ?? ANY} onChange={(event) => choose(event.target.value)}>
                {follows && <option value={ANY}>{learn.anyServer}</option>}
                {nodes.map(({ name, address }) => (
                  <option key={name} value={name}>
                    {name} · {address.slice(address.lastIndexOf(':') + 1)}
                  </option>
                ))}
              </select>
            </label>
          )}
          {screen.prompt !== '$ ' && (
            <button
              type="button"
              className="quiet terminal-more"
              onClick={() => controls.interrupt(screen.name)}
            >
              {texts.interrupt}
            </button>
          )}
        </div>
      )}
      <TerminalScreen
        screen={screen}
        name={labels.tools.terminal}
        isNew={false}
        isReadOnly={isReadOnly}
        placeholder={learn.example}
        texts={ownTexts}
        playing={playing}
        clearedTo={cleared.generation === generation ? cleared.to : -1}
        clear={() => setCleared({ generation, to: screen.keys })}
        type={type}
        interrupt={() => controls.interrupt(screen.name)}
      />
    </div>
  );
}
