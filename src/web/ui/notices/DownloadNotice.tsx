// The notice that the run waits for a download. It lists the presses that wait with it, and can cancel them.
import { useEffect, useState } from 'react';
import type { Action } from '../../../engine/record.ts';
import { echoed } from '../../../runs/rediscli/echo.ts';
import { printable } from '../../../runs/rediscli/printable.ts';
import { printAction } from '../../../runs/transcript/actions.ts';
import { truncateWithEllipsis } from '../../../story/commands/text.ts';
import { front, useStore } from '../../store/index.ts';
import { cancelPresses, usePendingPresses } from '../../store/actions/presses.ts';
import { session } from '../../store/connection/session.ts';
import { focusNextNotice } from '../keyboard/focus.ts';
import { useRunStores } from '../run/runStores.tsx';
import { useWords } from '../words.tsx';

/** How long a wait lasts before it is shown. A press needs an answer sooner than a run that merely holds still. */
const DELAY_MS = { withPress: 150, withoutPress: 1000 };
const MAX_LINE_CHARS = 40;

/** Whether `delayMs` has passed since it was set. Null means that nothing is being timed. */
function useHasLasted(delayMs: number | null): boolean {
  const [hasLasted, setLasted] = useState(false);
  if (delayMs === null && hasLasted) setLasted(false);
  useEffect(() => {
    if (delayMs === null) return;
    const timer = setTimeout(() => setLasted(true), delayMs);
    return () => clearTimeout(timer);
  }, [delayMs]);
  return hasLasted;
}

function lineOf(action: Action): string {
  if (action.type === 'command') return action.argv.map(echoed).join(' ');
  return action.type === 'type' ? printable(action.line) : printAction(action);
}

export function DownloadNotice() {
  const { trouble, menus } = useWords();
  const { presses, isDownloading } = usePendingPresses();
  const isStarting = useStore(({ run }) => run === null);
  const isFront = useRunStores() === front;
  const actions = presses.flatMap((press) => (press.run === session.front?.run ? press.actions : []));
  const hasPress = actions.length > 0;
  const isWaiting = isFront && (isDownloading || (isStarting && hasPress));
  const isShown = useHasLasted(isWaiting ? DELAY_MS[hasPress ? 'withPress' : 'withoutPress'] : null);
  if (!isShown) return null;
  return (
    <p className="notice download-notice">
      <span>
        {hasPress ? trouble.loadingFor : trouble.loading}
        {actions.map((action, i) => (
          <code key={i}> {truncateWithEllipsis(lineOf(action), MAX_LINE_CHARS)}</code>
        ))}
      </span>
      {hasPress && isDownloading && (
        <button
          type="button"
          onClick={({ currentTarget }) => {
            focusNextNotice(currentTarget);
            cancelPresses();
          }}
        >
          {menus.cancel}
        </button>
      )}
    </p>
  );
}
