// Renders the dialog that is currently open. Each dialog is lazy loaded.
import type { ComponentType } from 'react';
import { useWide } from '../store/drawer';
import { useDialogs } from '../ui/dialogs';
import type { DialogName } from '../ui/dialogs';
import { FailedDialog } from '../ui/Failed';
import { NoDialog } from '../ui/Missing';
import { part } from '../ui/part';

const explanations = () => import('../panels/help/Explanations');
const dialog = (name: DialogName, load: () => Promise<ComponentType>) =>
  part(load, <NoDialog piece={name} />, FailedDialog);

const parts: Readonly<Record<DialogName, ReturnType<typeof part>>> = {
  legend: dialog('legend', () => import('../panels/catalogue/Legend').then((help) => help.LegendDialog)),
  keys: dialog('keys', () => explanations().then((help) => help.KeysDialog)),
  about: dialog('about', () => explanations().then((help) => help.AboutDialog)),
  worlds: dialog('worlds', () => import('../panels/worlds/Worlds').then((worlds) => worlds.WorldsDialog)),
  form: dialog('form', () => import('../panels/worlds/ConfigForm').then((worlds) => worlds.ConfigDialog)),
  class: dialog('class', () => import('../panels/learn/class').then((module) => module.HandedDialog)),
  handIn: dialog('handIn', () => import('../panels/learn/class').then((module) => module.HandInDialog)),
  share: dialog('share', () => import('../panels/share/ShareDialog').then((share) => share.ShareDialog)),
};

/**
 * The Share dialog for pasted logs. Their story covers the run on screen, so the dialog shares that story.
 */
const storyShare = dialog('share', () =>
  import('../panels/share/StoryShare').then((share) => share.StoryShare),
);

export function OpenDialog() {
  const { current } = useDialogs();
  const showsLogStory = useWide();
  const Dialog = current === 'share' && showsLogStory ? storyShare : current && parts[current];
  return Dialog && <Dialog key={current} />;
}
