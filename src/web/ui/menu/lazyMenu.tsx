// Lazy loading of a dropdown's content. PopoverButton renders it once its button is pointed at or focused, so it
// has usually arrived before the click.
import { useLayoutEffect } from 'react';
import type { ComponentType } from 'react';
import { lazyComponent } from '../loading/lazyComponent.tsx';
import { isLastInputKey } from './lastInput.ts';
import { focusInside } from './navigation.ts';

/** Like `lazyComponent`. Content that arrives in an open popover takes the focus, as it would have on opening. */
export const lazyMenu = (load: () => Promise<ComponentType>) =>
  lazyComponent(async () => {
    const Content = await load();
    return function LoadedMenu() {
      useLayoutEffect(() => {
        const popover = document.querySelector<HTMLElement>('.popover:focus');
        if (popover) focusInside(popover, isLastInputKey());
      }, []);
      return <Content />;
    };
  });
