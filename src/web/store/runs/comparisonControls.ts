// The controls of a comparison that the first download needs: trying a mitigation, and stopping.
// Boundary: comparing.ts, which is lazily loaded, starts comparisons.
import type { Mitigation } from '../../../offers/mitigation/mitigation.ts';
import { cancelQueriesExcept } from '../connection/pendingQueries.ts';
import { session, sendToRun } from '../connection/session.ts';
import { lazyImport, reportLoadFailure } from '../page/lazyImport.ts';
import { pause, play } from '../playback/time.ts';
import { useStore } from '../stores.ts';
import { pairOf, showOneRun } from './openRuns.ts';

/** Replays an incident of the current run beside a copy that has the mitigation. */
export async function compareWithMitigation(mitigation: Mitigation): Promise<void> {
  const { front } = session;
  const { replayMitigation } = await lazyImport(
    () => import('./comparing.ts'),
    () => !reportLoadFailure(), // the button is still there, and a later click elsewhere must not start it
  );
  if (front === session.front) replayMitigation(mitigation);
}

/** Takes the run back to where the replay of a mitigation interrupted it, unless the user has acted since. */
function leaveMitigationReplay(): void {
  const pair = pairOf();
  if (pair?.kind !== 'replay') return;
  const { resume } = pair.tried;
  if (useStore.getState().actedAt !== resume.actedAt) return;
  sendToRun({ type: 'seek', at: resume.at });
  if (resume.isPlaying) play();
  else pause();
}

export function stopComparing(): void {
  leaveMitigationReplay();
  closeComparedRun();
}

/** Closes world B, and leaves the page's run as it is. */
export function closeComparedRun(): void {
  sendToRun({ type: 'close' }, session.beside);
  session.beside = null;
  cancelQueriesExcept([session.front?.run]);
  showOneRun();
  const { opened } = useStore.getState();
  useStore.setState({ opened: opened && { ...opened, other: null } });
}
