// The way from a menu's first level to the list behind "More", and back.
import { useState } from 'react';
import { lazyComponent } from '../../ui/loading/lazyComponent.tsx';
import { MenuItem } from '../../ui/menu/Menu.tsx';
import { useWords } from '../../ui/words.tsx';

export const MoreList = lazyComponent(() => import('./MoreList.tsx').then((module) => module.MoreList));

/**
 * Tracks whether a menu shows its first level or the list behind "More". The returned `onBack` is set only
 * while that list is shown, as `Popover` expects.
 */
export function useMoreLevel() {
  const [level, setLevel] = useState<'first' | 'more' | 'returned'>('first');
  const back = () => setLevel('returned');
  return {
    isOpen: level === 'more',
    back,
    onBack: level === 'more' ? back : undefined,
    item: { hasFocus: level === 'returned', onChoose: () => setLevel('more') },
  };
}

/** The entry "More". It takes the focus when the user comes back from its list. */
export function MoreItem({ hasFocus, onChoose }: ReturnType<typeof useMoreLevel>['item']) {
  return (
    <MenuItem
      className="quiet more-item"
      aria-haspopup="menu"
      // oxlint-disable-next-line jsx-a11y/no-autofocus -- the focus returns to where it was
      autoFocus={hasFocus}
      keepsOpen
      onChoose={onChoose}
    >
      {useWords().offers.more}
    </MenuItem>
  );
}
