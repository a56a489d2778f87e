// The open dialog. Each is loaded on demand.
import type { ComponentType } from 'react';
import { useDialogs } from './dialogs';
import type { DialogName } from './dialogs';
import { NoDialog } from './Missing';
import { part } from './part';

const explanations = () => import('../help/Explanations');
const dialog = (load: () => Promise<ComponentType>) => part(load, <NoDialog />);

const parts: Readonly<Record<DialogName, ReturnType<typeof part>>> = {
  glossary: dialog(() => explanations().then((help) => help.GlossaryDialog)),
  keys: dialog(() => explanations().then((help) => help.KeysDialog)),
  about: dialog(() => explanations().then((help) => help.AboutDialog)),
  worlds: dialog(() => import('../worlds/Worlds').then((worlds) => worlds.WorldsDialog)),
  form: dialog(() => import('../worlds/ConfigForm').then((worlds) => worlds.ConfigDialog)),
  class: dialog(() => import('../learn/class').then((parts) => parts.HandedDialog)),
  share: dialog(() => import('../share/ShareDialog').then((share) => share.ShareDialog)),
};

export function OpenDialog() {
  const { current } = useDialogs();
  const Part = current && parts[current];
  return Part && <Part key={current} />;
}
