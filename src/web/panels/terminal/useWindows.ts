// The windows of the terminal tool: open sessions of the run, and one that waits for its first line.
import { isClientName } from '../../../engine/names';
import { useRef, useState } from 'react';
import { openingLine } from '../../../runs/rediscli';
import { toBytes } from '../../../runs/transcript/bytes';
import { splitText } from '../../../runs/transcript/words';
import { controls } from '../../store';
import { useRunState, useRunStores } from '../../ui/runStores';
import { useScreens } from './screens';
import { namesOf, nextName, nextWindow, openOf, targetsOf, usualTarget } from './windows';

/** The process to which the next window connects; null: the best one at that moment. */
interface Wish {
  readonly target: string | null;
  readonly follows: boolean;
}

/** `showsClients`: a client has a window even if the person has not typed in it. */
export function useWindows(showsClients: boolean) {
  const stores = useRunStores();
  const { screens: sessions, generation } = useScreens(stores);
  const nodes = useRunState((state) => state.nodes);
  const isLab = useRunState(({ run }) => run?.config.lab === true);
  const selected = useRunState((state) => state.selection);
  const [wish, setWish] = useState<Wish>({ target: null, follows: false });
  const [chosen, setChosen] = useState<string | null>(null);
  const [clients, setClients] = useState<readonly string[]>([]);
  /** The name of a window that the person has asked for. Its session gets the same name. */
  const [another, setAnother] = useState<string | null>(null);
  const connected = useRef('');

  const targets = targetsOf(nodes);
  const wanted = wish.target ?? usualTarget(nodes, selected);
  const target = targets.find(({ name }) => name === wanted) ?? { name: 'c1', address: '' };
  const open = openOf(sessions, showsClients ? null : clients);
  const isWaiting = open.length === 0 || (another !== null && !sessions.some(({ name }) => name === another));
  const waiting = isWaiting ? nextWindow(sessions, isLab ? null : target, wish.follows) : null;
  const windows = waiting && !open.some(({ name }) => name === waiting.name) ? [...open, waiting] : open;
  const current = windows.find(({ name }) => name === chosen) ?? windows.at(-1) ?? null;

  const type = (text: string) => {
    if (!current) return;
    const { name } = current;
    setChosen(name);
    if (isClientName(name)) {
      const argv = splitText(text) ?? [];
      setClients((known) => [...new Set([...known, name])]);
      return argv.length > 0 ? controls.typeCommand(name, argv) : undefined;
    }
    const session = `${generation} ${name}`; // the first lines may come before the screen
    if (!isLab && current === waiting && connected.current !== session) {
      connected.current = session;
      controls.type(name, openingLine(target, wish.follows));
    }
    controls.type(name, toBytes(text));
  };
  return {
    windows,
    names: namesOf(windows, targets),
    current,
    generation,
    isLab,
    targets,
    target,
    wish,
    setWish,
    choose: setChosen,
    type,
    isWaiting: current === waiting,
    more() {
      setAnother(nextName(sessions));
      setWish({ ...wish, target: null });
      setChosen(null);
    },
    close(name: string) {
      setClients(clients.filter((other) => other !== name));
      if (isClientName(name) || name === waiting?.name) setAnother(null);
      else controls.hangup(name);
    },
  };
}
