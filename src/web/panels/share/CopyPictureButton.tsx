// The button that copies a picture of the screen. If the browser refuses, it saves the picture instead.
import { importScreenPicture } from '../../../figures/page/lazy.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { Both } from '../../../runs/comparison/result.ts';
import type { Hidden } from '../../../runs/privacy/privateNames.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { beside, front, lazyImport, loadFailureReporter } from '../../store/index.ts';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { useWords } from '../../ui/words.tsx';
import { useComparedWorldName } from '../worlds/comparedWorlds.tsx';
import { copyPicture } from './copyExports.ts';
import { anonymizeNames } from './sides.ts';

interface Props {
  readonly run: SharedRun;
  /** What has been replaced in the run, or null. */
  readonly hidden: Hidden | null;
  readonly copying: CopyState;
}

export const useSideNames = (): Both<string> => [useComparedWorldName(front), useComparedWorldName(beside)];

export function CopyPictureButton({ run, hidden, copying }: Props) {
  const words = useWords();
  const texts = takeAlongTextsOf(words);
  const names = useSideNames();

  async function draw(): Promise<File> {
    const { screenPicture } = await lazyImport(importScreenPicture, loadFailureReporter('export'));
    return screenPicture(run, hidden ? anonymizeNames(names) : names, words);
  }

  return (
    <button type="button" onClick={() => copying.attempt(() => copyPicture(draw, copying, words))}>
      {texts.copyPicture}
    </button>
  );
}
