// The link to a student's run. It has the lesson's own passwords, and stand-ins for any that the student has typed.
import { printLink } from '../../../runs/share/codec.ts';
import { hasPasswords } from '../../../runs/privacy/passwords/run.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { withOwnEngine } from '../../../worker/page/ownEngine.ts';
import { replayAnonymized } from '../../../web/store/connection/replay.ts';

/** Returns null if the run is too large for a link. Marking compares hashes, so a changed run is replayed for its own. */
export async function handedInLinkOf(run: SharedRun, lessonText: string): Promise<string | null> {
  if (!hasPasswords(run, lessonText)) return printLink(run);
  const hidden = await withOwnEngine((engine) =>
    replayAnonymized(run, engine, { keepsNames: true, lessonText }),
  );
  return printLink(hidden.run);
}
