// A fold of a panel, for which the settings remember whether it is open.
import type { ReactNode } from 'react';
import { controls, useStore } from '../../store/index.ts';
import { Fold } from './Fold.tsx';

interface Props {
  /** The key under which the settings remember whether the section is open. */
  readonly id: string;
  readonly name: ReactNode;
  /** Whether the section is open before the user has ever toggled it. */
  readonly open?: boolean;
  readonly children: () => ReactNode;
}

export function FoldableSection({ id, name, open = false, children }: Props) {
  const panels = useStore((state) => state.settings.panels);
  const isOpen = panels[id] ?? open;
  const remember = ({ open: now }: HTMLDetailsElement): void => {
    if (now !== isOpen) controls.changeSettings({ panels: { ...panels, [id]: now } });
  };
  return (
    <Fold key={id} title={name} open={isOpen} data-fold={id} onToggle={remember}>
      {children}
    </Fold>
  );
}
