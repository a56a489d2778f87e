// Connects the terminal with the stage's key field. The terminal takes over lines that the field cannot run,
// and the stage follows the key of a command typed in the terminal.
import { openingLine } from '../../../runs/rediscli';
import { useEffect } from 'react';
import { toBytes } from '../../../runs/transcript/bytes';
import { commandInfoQuery, isReportLine, isShellLine, parseFieldInput } from '../../../story/key/fieldInput';
import { controls, front, useStore } from '../../store';
import { fieldTransaction, useFieldWindow, useTerminalRequest } from '../../store/terminalRequest';
import { defaultTerminalTarget } from './windows';

/**
 * Makes the stage follow the key of a typed command. It does nothing in a lesson, which chooses its own key,
 * or in the lab, where the line may be for the shell.
 */
export async function followKeyOf(line: string): Promise<void> {
  const { run, opened } = useStore.getState();
  if (run?.config.lab || opened?.world.lesson) return;
  const answer = await controls.query(front, commandInfoQuery(line));
  const typed = answer && parseFieldInput(line, answer);
  if (typed?.type === 'command' && typed.key !== null) controls.followKey(typed.key);
}

/** Returns the window that was opened with `opening`, and has since been used only for reports. */
function findReportWindow(opening: string): string | undefined {
  const past = controls.pastActions(front);
  const isOnlyForReports = (id: string): boolean =>
    past
      .filter((action) => 'id' in action && action.id === id)
      .slice(1)
      .every((action) => action.type === 'type' && isReportLine(action.line));
  return past
    .flatMap((action) => (action.type === 'type' && action.line === opening ? action.id : []))
    .findLast(isOnlyForReports);
}

interface WindowControls {
  choose(window: string): void;
  /** Records that redis-cli has been started in the window. */
  connect(window: string): void;
  chooseClient(name: string): void;
}

/**
 * Handles requests to show a client's terminal window, or to run a line from the stage's command field. Such
 * a line needs a connection of its own, as BLPOP and SUBSCRIBE do, so each gets a new window. The lines of an
 * open transaction stay in one window, and so do the reports of one server.
 */
export function useTerminalRequests(windows: WindowControls): void {
  const request = useTerminalRequest();
  useEffect(() => {
    if (!request || request !== useTerminalRequest.getState()) return;
    useTerminalRequest.setState(null, true);
    if ('client' in request) return windows.chooseClient(request.client);
    const isForShell = isShellLine(request.line);
    const isReport = isReportLine(request.line);
    const transactionWindow = fieldTransaction(controls.pastActions(front)) && useFieldWindow.getState();
    if (transactionWindow && !isForShell) {
      controls.typeLine(transactionWindow, toBytes(request.line));
      return windows.choose(transactionWindow);
    }
    const { run, nodes, selection } = useStore.getState();
    const numbers = (run?.processes ?? []).map((each) => Number(/^t(\d+)$/.exec(each)?.[1] ?? 0));
    const name = `t${Math.max(0, ...numbers) + 1}`;
    const server = nodes.find(
      (node) => node.name === defaultTerminalTarget(nodes, isReport ? selection : null),
    );
    if (!server) return;
    const opening = openingLine(server, run?.config.deployment === 'cluster');
    const reportWindow = isReport && findReportWindow(opening);
    if (reportWindow) {
      controls.typeLine(reportWindow, toBytes(request.line));
      return windows.choose(reportWindow);
    }
    if (!isForShell) {
      controls.typeLine(name, opening);
      useFieldWindow.setState(name, true);
    }
    controls.typeLine(name, toBytes(request.line));
    windows.connect(name);
    windows.choose(name);
  });
}
