// Decides what the exports of the open run replace. Boundary: store/connection/replay.ts replaces it.
import { hasPasswords } from '../../../runs/privacy/passwords/run.ts';
import { hasNames } from '../../../runs/privacy/privateNames.ts';
import type { Hidden } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { lazyImport, loadFailureReporter, useStore } from '../../store/index.ts';
import type { KeptParts } from '../../store/connection/replay.ts';
import { lessonLoader } from '../../ui/loading/lessonLoader.ts';

/**
 * Returns what the open run keeps when it is shared. A served run keeps its names, since its programs' commands
 * depend on the real addresses. A lesson's run keeps the passwords of the lesson.
 */
export async function keptPartsNow(): Promise<KeptParts> {
  const { served, lesson } = useStore.getState().opened?.world ?? {};
  if (!lesson || !lessonLoader.load) return { keepsNames: Boolean(served) };
  const lessons = await lazyImport(lessonLoader.load, loadFailureReporter('lessons'));
  return { lessonText: await lessons.textOf(lesson) };
}

export function hiddenIn(run: SharedRun, { keepsNames, lessonText }: KeptParts): Hidden | null {
  if (!keepsNames && hasNames(run)) return 'names';
  return hasPasswords(run, lessonText) ? 'passwords' : null;
}
