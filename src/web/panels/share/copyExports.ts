// Copies a picture, or the settings of a run, and says so. Call each function during the click.
import { confFilesOf, printConfFiles } from '../../../export/comparison/settings.ts';
import type { Catalogue } from '../../../i18n/index.ts';
import { takeAlongTextsOf } from '../../../i18n/lazy/takeAlong.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { copyPng } from '../../ui/browser/clipboard.ts';
import { saveBlob } from '../../ui/browser/saveFile.ts';
import type { CopyState } from '../../ui/controls/copyFeedback.tsx';
import { queryDeployment } from './runAsText.ts';
import { queryableRun } from './sides.ts';

/** If the browser refuses, it saves the picture instead. */
export async function copyPicture(
  draw: () => Promise<File>,
  { say }: CopyState,
  words: Catalogue,
): Promise<void> {
  const texts = takeAlongTextsOf(words);
  say(texts.drawing);
  const png = draw().finally(() => say(null));
  const [isCopied, file] = await Promise.all([copyPng(png), png]);
  if (!isCopied) saveBlob(file.name, file);
  say(isCopied ? texts.pictureCopied : texts.pictureSaved(file.name));
}

interface SettingsToCopy {
  readonly run: SharedRun;
  readonly isAnonymized: boolean;
  /** Returns the confirmation for the names of the copied files. */
  readonly confirmation: (files: readonly string[]) => string;
}

export function copySettings(
  { run, isAnonymized, confirmation }: SettingsToCopy,
  copying: CopyState,
  words: Catalogue,
): Promise<void> {
  copying.say(null);
  const making = queryDeployment(queryableRun(run)).then((deployment) =>
    confFilesOf(deployment, takeAlongTextsOf(words).comments, isAnonymized),
  );
  return copying.copyText(
    making.then(printConfFiles),
    making.then((files) => confirmation(files.map(({ name }) => name))),
  );
}
