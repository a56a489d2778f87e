// A quiet button that shows only an icon. Its name is also its tooltip, unless it is given a title.
import type { LucideIcon } from 'lucide-react';
import type { ComponentProps } from 'react';

interface Props extends ComponentProps<'button'> {
  readonly icon: LucideIcon;
  readonly name: string;
}

export const IconButton = ({ icon: Icon, name, className = '', ...attributes }: Props) => (
  <button type="button" className={`icon quiet ${className}`} aria-label={name} title={name} {...attributes}>
    <Icon />
  </button>
);
