// Renders the dialog that is currently open. Each dialog is lazy loaded.
import type { ComponentType } from 'react';
import { importLogStoryShareDialog } from '../../audit/page/lazy.ts';
import { importClassroom, importLessonLists, importTeacherDialog } from '../../lessons/page/lazy.ts';
import { usePanelSize } from '../store/page/drawer.ts';
import { useDialogs } from '../ui/dialogs/dialogs.tsx';
import type { DialogName } from '../ui/dialogs/dialogs.tsx';
import { ErrorFallbackDialog } from '../ui/loading/ErrorFallback.tsx';
import { DialogLoadError } from '../ui/loading/LoadError.tsx';
import { lazyComponent } from '../ui/loading/lazyComponent.tsx';

const importHelpDialogs = () => import('../panels/help/HelpDialogs.tsx');

async function importCatalogue(): Promise<ComponentType> {
  const [{ CatalogueDialog }, lessons] = await Promise.all([
    import('../panels/catalogue/Catalogue.tsx'),
    importLessonLists(),
  ]);
  return () => <CatalogueDialog lessons={lessons} />;
}

const lazyDialog = (name: DialogName, load: () => Promise<ComponentType>) =>
  lazyComponent(load, <DialogLoadError piece={name} />, ErrorFallbackDialog);

const dialogComponents: Readonly<Record<DialogName, ReturnType<typeof lazyComponent>>> = {
  legend: lazyDialog('legend', () =>
    import('../panels/catalogue/Legend.tsx').then((help) => help.LegendDialog),
  ),
  keys: lazyDialog('keys', () => importHelpDialogs().then((help) => help.ShortcutsDialog)),
  about: lazyDialog('about', () => importHelpDialogs().then((help) => help.AboutDialog)),
  worlds: lazyDialog('worlds', importCatalogue),
  class: lazyDialog('class', () => importTeacherDialog().then((module) => module.TeacherDialog)),
  handIn: lazyDialog('handIn', () => importClassroom().then((module) => module.HandInDialog)),
  share: lazyDialog('share', () =>
    import('../panels/share/ShareDialog.tsx').then((share) => share.ShareDialog),
  ),
};

/**
 * The lazy loaded Share dialog that is used while the story of pasted logs covers the stage. It shares that
 * story instead of the hidden run.
 */
const logStoryShareDialog = lazyDialog('share', () =>
  importLogStoryShareDialog().then((share) => share.LogStoryShareDialog),
);

export function CurrentDialog() {
  const { current } = useDialogs();
  const showsLogStory = usePanelSize(({ isWide }) => isWide);
  const Dialog =
    current === 'share' && showsLogStory ? logStoryShareDialog : current && dialogComponents[current];
  return Dialog && <Dialog key={current} />;
}
