// The state of the Terminal tool's windows: the run's open sessions, and at most one window that waits for
// its first line.
import { followKeyOf } from './keyFieldHandover.ts';
import { isClientName } from '../../../engine/names.ts';
import { useRef, useState } from 'react';
import { openingLine } from '../../../runs/rediscli/index.ts';
import { toBytes } from '../../../runs/transcript/bytes.ts';
import { splitText } from '../../../runs/transcript/words.ts';
import { defaultTerminalTarget } from '../../../story/commands/sender.ts';
import { controls } from '../../store/index.ts';
import { reportUnsentLine } from '../../store/actions/unsentLine.ts';
import { useRunState, useRunStores } from '../../ui/run/runStores.tsx';
import { useTerminalScreens } from './screens.ts';
import {
  windowTitles,
  nextWindowName,
  pendingWindowScreen,
  sessionsWithWindow,
  terminalTargets,
} from './windows.ts';

/** How the next window will connect. */
interface ConnectionChoice {
  /** The process to connect to. Null leaves the choice to `defaultTerminalTarget`. */
  readonly target: string | null;
  /** Whether redis-cli follows redirects (`-c`). */
  readonly follows: boolean;
}

/** Holds how the next window will connect, and returns the process that it will connect to. */
function useNextConnection() {
  const nodes = useRunState((state) => state.nodes);
  const selected = useRunState((state) => state.selection);
  const [connection, setConnection] = useState<ConnectionChoice>({ target: null, follows: false });
  const targets = terminalTargets(nodes);
  const targetName = connection.target ?? defaultTerminalTarget(nodes, selected);
  const target = targets.find(({ name }) => name === targetName) ?? { name: 'c1', address: '' };
  return { connection, setConnection, targets, target };
}

/** Holds the selected window, and the clients that have a window. */
function useSelectedWindow() {
  const [chosen, setChosen] = useState<string | null>(null);
  const [clients, setClients] = useState<readonly string[]>([]);
  function chooseClient(name: string): void {
    setClients((known) => [...new Set([...known, name])]);
    setChosen(name);
  }
  return { chosen, setChosen, clients, setClients, chooseClient };
}

/**
 * Returns the terminal's windows, and the functions that open, close and type into them. With `showsClients`,
 * a client has a window even if the user has not typed in it.
 */
export function useTerminalWindows(showsClients: boolean) {
  const stores = useRunStores();
  const { screens: sessions, generation } = useTerminalScreens(stores);
  const isLab = useRunState(({ run }) => run?.config.lab === true);
  const { connection, setConnection, targets, target } = useNextConnection();
  const { chosen, setChosen, clients, setClients, chooseClient } = useSelectedWindow();
  /** The name of a new window that the user has asked for. Its session gets the same name. */
  const [requestedWindow, setRequestedWindow] = useState<string | null>(null);
  const connect = useConnectOnce(generation);

  const open = sessionsWithWindow(sessions, showsClients ? null : clients);
  const isWaiting =
    open.length === 0 || (requestedWindow !== null && !sessions.some(({ name }) => name === requestedWindow));
  const pendingWindow = isWaiting
    ? pendingWindowScreen(sessions, isLab ? null : target, connection.follows)
    : null;
  const windows =
    pendingWindow && !open.some(({ name }) => name === pendingWindow.name) ? [...open, pendingWindow] : open;
  const current = windows.find(({ name }) => name === chosen) ?? windows.at(-1) ?? null;

  const type = (text: string) => {
    if (!current) return;
    const { name } = current;
    setChosen(name);
    if (!showsClients) followKeyOf(text);
    if (isClientName(name)) {
      chooseClient(name);
      return typeAsClient(name, text);
    }
    const isNew = !isLab && current === pendingWindow && connect(name);
    controls.typeLines(name, ...(isNew ? [openingLine(target, connection.follows)] : []), toBytes(text));
  };
  return {
    windows,
    names: windowTitles(windows, targets),
    current,
    generation,
    isLab,
    targets,
    target,
    wish: connection,
    setWish: setConnection,
    choose: setChosen,
    connect,
    chooseClient,
    type,
    isWaiting: current === pendingWindow,
    more() {
      setRequestedWindow(nextWindowName(sessions));
      setConnection({ ...connection, target: null });
      setChosen(null);
    },
    close(name: string) {
      setClients(clients.filter((other) => other !== name));
      if (isClientName(name) || name === pendingWindow?.name) setRequestedWindow(null);
      else controls.hangup(name);
    },
  };
}

function typeAsClient(name: string, text: string): void {
  const argv = splitText(text);
  if (!argv) reportUnsentLine({ line: text, typed: { type: 'quotes' } });
  else if (argv.length > 0) void controls.typeCommand(name, argv);
}

/**
 * Returns a function that marks a window as connected, and returns true only the first time. The window's
 * contents cannot show whether it is connected, because more lines may be typed before the worker has sent
 * them.
 */
function useConnectOnce(generation: number): (window: string) => boolean {
  const connected = useRef('');
  return (window) => {
    const before = connected.current;
    connected.current = `${generation} ${window}`;
    return connected.current !== before;
  };
}
