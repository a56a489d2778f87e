// Renders the dialog that is currently open. Each dialog is lazy loaded.
import type { ComponentType } from 'react';
import { loadLessons } from '../../lessons/lazyLessons.ts';
import { usePanelSize } from '../store/page/drawer.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import type { DialogName } from '../ui/dialogs/dialogs.tsx';
import { ErrorFallbackDialog } from '../ui/loading/ErrorFallback.tsx';
import { importWithTexts } from '../ui/loading/languageLoading.ts';
import { DialogLoadError } from '../ui/loading/LoadError.tsx';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';

const importHelpDialogs = () => import('../panels/help/HelpDialogs.tsx');
const importCatalogue = () => importWithTexts(() => import('../panels/catalogue/Catalogue.tsx'), loadLessons);
const importTeacherDialog = () =>
  importWithTexts(() => import('../../lessons/page/class/index.ts'), loadLessons);
const lazyDialog = (name: DialogName, load: () => Promise<ComponentType>) =>
  lazyComponent(load, <DialogLoadError piece={name} />, ErrorFallbackDialog);

const dialogComponents: Readonly<Record<DialogName, ReturnType<typeof lazyComponent>>> = {
  legend: lazyDialog('legend', () =>
    import('../panels/catalogue/Legend.tsx').then((help) => help.LegendDialog),
  ),
  keys: lazyDialog('keys', () => importHelpDialogs().then((help) => help.ShortcutsDialog)),
  about: lazyDialog('about', () => importHelpDialogs().then((help) => help.AboutDialog)),
  worlds: lazyDialog('worlds', () => importCatalogue().then((module) => module.CatalogueDialog)),
  form: lazyDialog('form', () =>
    import('../panels/worlds/ConfigForm.tsx').then((worlds) => worlds.ConfigDialog),
  ),
  class: lazyDialog('class', () => importTeacherDialog().then((module) => module.TeacherDialog)),
  handIn: lazyDialog('handIn', () =>
    import('../../lessons/page/class/index.ts').then((module) => module.HandInDialog),
  ),
  share: lazyDialog('share', () =>
    import('../panels/share/ShareDialog.tsx').then((share) => share.ShareDialog),
  ),
};

/**
 * The lazy loaded Share dialog that is used while the story of pasted logs covers the stage. It shares that
 * story instead of the hidden run.
 */
const logStoryShareDialog = lazyDialog('share', () =>
  import('../../audit/page/logs/LogStoryShareDialog.tsx').then((share) => share.LogStoryShareDialog),
);

export function CurrentDialog() {
  const { current } = useDialogs();
  const showsLogStory = usePanelSize(({ isWide }) => isWide);
  const Dialog =
    current === 'share' && showsLogStory ? logStoryShareDialog : current && dialogComponents[current];
  return Dialog && <Dialog key={current} />;
}
