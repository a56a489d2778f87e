// Hands work from the key field to the terminal: a line that the field cannot send, or a client whose window
// should open.
// Boundary: a line is typed here and now. The terminal may still have to load, and only shows the window.
import { create } from 'zustand';
import type { Action } from '../../../engine/record';
import { openingLine } from '../../../runs/rediscli';
import { toBytes } from '../../../runs/transcript/bytes';
import { isReportLine, isShellLine } from '../../../story/commands/fieldInput';
import { defaultTerminalTarget } from '../../../story/commands/sender';
import { pastActions, typeLines } from './acting';
import { showPanel } from '../page/page';
import { front, useStore } from '../stores';

/** The window that the terminal should show next: that of a session (t1 …) or of a client. */
type TerminalRequest = { readonly session: string } | { readonly client: string };

export const useTerminalRequest = create<TerminalRequest | null>()(() => null);

export function showInTerminal(request: TerminalRequest): void {
  useTerminalRequest.setState(request, true);
  showPanel('terminal');
}

/** The id of the terminal window in which the key field has begun a transaction, or null. */
let fieldWindow: string | null = null;

/**
 * Returns whether the key field's terminal window has an open MULTI or only a WATCH, judging by the actions
 * so far. Returns null once the transaction is over or undone.
 */
export function fieldTransaction(): 'multi' | 'watch' | null {
  const words = pastActions(front).flatMap((action) => {
    if (!('id' in action) || action.id !== fieldWindow) return [];
    if (action.type !== 'type') return 'quit';
    return (
      /^\s*(multi|watch|unwatch|exec|discard|reset|quit|exit)\b/i.exec(action.line)?.[1]?.toLowerCase() ?? []
    );
  });
  const last = words.at(-1);
  return last === 'multi' || last === 'watch' ? last : null;
}

/** Returns the window that was opened with `opening`, and has since been used only for reports. */
function findReportWindow(opening: string, past: readonly Action[]): string | undefined {
  const isOnlyForReports = (id: string): boolean =>
    past
      .filter((action) => 'id' in action && action.id === id)
      .slice(1)
      .every((action) => action.type === 'type' && isReportLine(action.line));
  return past
    .flatMap((action) => (action.type === 'type' && action.line === opening ? action.id : []))
    .findLast(isOnlyForReports);
}

function newWindowName(past: readonly Action[]): string {
  const typedIn = past.flatMap((action) => (action.type === 'type' ? action.id : []));
  const names = [...(useStore.getState().run?.processes ?? []), ...typedIn];
  return `t${Math.max(0, ...names.map((name) => Number(/^t(\d+)$/.exec(name)?.[1] ?? 0))) + 1}`;
}

/**
 * Types a line of the key field into a terminal window, and shows that window. Such a line needs a connection
 * of its own, as BLPOP and SUBSCRIBE do, so each gets a new window. The lines of an open transaction stay in
 * one window, and so do the reports of one server. Returns false if there is no server to connect to.
 */
export function continueInTerminal(line: string): boolean {
  function typeIn(session: string, ...before: readonly string[]): true {
    typeLines(session, ...before, toBytes(line));
    showInTerminal({ session });
    return true;
  }
  const past = pastActions(front);
  if (isShellLine(line)) return typeIn(newWindowName(past));
  if (fieldWindow && fieldTransaction()) return typeIn(fieldWindow);
  const { run, nodes, selection } = useStore.getState();
  const isReport = isReportLine(line);
  const target = defaultTerminalTarget(nodes, isReport ? selection : null);
  const server = nodes.find(({ name }) => name === target);
  if (!server) return false;
  const opening = openingLine(server, run?.config.deployment === 'cluster');
  const reportWindow = isReport && findReportWindow(opening, past);
  if (reportWindow) return typeIn(reportWindow);
  fieldWindow = newWindowName(past);
  return typeIn(fieldWindow, opening);
}
