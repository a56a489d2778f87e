// Renders the dialog that is currently open. Each dialog is lazy loaded.
import type { ComponentType } from 'react';
import { loadLessons } from '../../lessons/lazyLessons';
import { usePanelSize } from '../store/page/drawer';
import { useDialogs } from '../ui/dialogs';
import type { DialogName } from '../ui/dialogs';
import { ErrorFallbackDialog } from '../ui/ErrorFallback';
import { importWithTexts } from '../ui/languageLoading';
import { DialogLoadError } from '../ui/LoadError';
import { lazyComponent } from '../ui/lazyComponent';

const importHelpDialogs = () => import('../panels/help/HelpDialogs');
const importCatalogue = () => importWithTexts(() => import('../panels/catalogue/Catalogue'), loadLessons);
const importTeacherDialog = () => importWithTexts(() => import('../panels/learn/class'), loadLessons);
const lazyDialog = (name: DialogName, load: () => Promise<ComponentType>) =>
  lazyComponent(load, <DialogLoadError piece={name} />, ErrorFallbackDialog);

const dialogComponents: Readonly<Record<DialogName, ReturnType<typeof lazyComponent>>> = {
  legend: lazyDialog('legend', () => import('../panels/catalogue/Legend').then((help) => help.LegendDialog)),
  keys: lazyDialog('keys', () => importHelpDialogs().then((help) => help.ShortcutsDialog)),
  about: lazyDialog('about', () => importHelpDialogs().then((help) => help.AboutDialog)),
  worlds: lazyDialog('worlds', () => importCatalogue().then((module) => module.CatalogueDialog)),
  form: lazyDialog('form', () => import('../panels/worlds/ConfigForm').then((worlds) => worlds.ConfigDialog)),
  class: lazyDialog('class', () => importTeacherDialog().then((module) => module.TeacherDialog)),
  handIn: lazyDialog('handIn', () => import('../panels/learn/class').then((module) => module.HandInDialog)),
  share: lazyDialog('share', () => import('../panels/share/ShareDialog').then((share) => share.ShareDialog)),
};

/**
 * The lazy loaded Share dialog that is used while the story of pasted logs covers the stage. It shares that
 * story instead of the hidden run.
 */
const logStoryShareDialog = lazyDialog('share', () =>
  import('../panels/share/LogStoryShareDialog').then((share) => share.LogStoryShareDialog),
);

export function CurrentDialog() {
  const { current } = useDialogs();
  const showsLogStory = usePanelSize(({ isWide }) => isWide);
  const Dialog =
    current === 'share' && showsLogStory ? logStoryShareDialog : current && dialogComponents[current];
  return Dialog && <Dialog key={current} />;
}
