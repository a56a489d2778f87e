// What the terminal shares with the key field: it takes over the field's line, and follows the key of a typed command.
import { openingLine } from '../../../runs/rediscli';
import { useEffect } from 'react';
import { toBytes } from '../../../runs/transcript/bytes';
import { questionOf, readTyped } from '../../../story/key/typed';
import { controls, front, useStore } from '../../store';
import { fieldTransaction, useFieldWindow, useTerminalRequest } from '../../store/terminalRequest';
import { usualTarget } from './windows';

/** A lesson chooses its own key, and the lab's lines may be for the shell. */
export async function followKeyOf(line: string): Promise<void> {
  const { run, opened } = useStore.getState();
  if (run?.config.lab || opened?.world.lesson) return;
  const known = await controls.look(front, questionOf(line));
  const typed = known && readTyped(line, known);
  if (typed?.type === 'command' && typed.key !== null) controls.followKey(typed.key);
}

interface Opener {
  choose(window: string): void;
  /** Notes that redis-cli has been started in it. */
  connect(window: string): void;
  chooseClient(name: string): void;
}

/** Such a line occupies its connection, so it gets a window of its own. A transaction stays in one. */
export function useTerminalRequests(opener: Opener): void {
  const request = useTerminalRequest();
  useEffect(() => {
    if (!request || request !== useTerminalRequest.getState()) return;
    useTerminalRequest.setState(null, true);
    if ('client' in request) return opener.chooseClient(request.client);
    const open = fieldTransaction(controls.pastActions(front)) && useFieldWindow.getState();
    if (open) {
      controls.type(open, toBytes(request.line));
      return opener.choose(open);
    }
    const { run, nodes } = useStore.getState();
    const numbers = (run?.processes ?? []).map((each) => Number(/^t(\d+)$/.exec(each)?.[1] ?? 0));
    const name = `t${Math.max(0, ...numbers) + 1}`;
    const server = nodes.find((node) => node.name === usualTarget(nodes, null));
    if (!server) return;
    controls.type(name, openingLine(server, run?.config.deployment === 'cluster'));
    controls.type(name, toBytes(request.line));
    useFieldWindow.setState(name, true);
    opener.connect(name);
    opener.choose(name);
  });
}
