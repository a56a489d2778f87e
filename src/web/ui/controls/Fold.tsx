// A part of a page that folds. The written pages have the same markup, and controls.css styles both.
import { useState } from 'react';
import type { ComponentProps, ReactNode } from 'react';

interface Props extends Omit<ComponentProps<'details'>, 'title' | 'onToggle' | 'children'> {
  readonly title: ReactNode;
  readonly onToggle?: (details: HTMLDetailsElement) => void;
  /** A function is called only while the fold is open, so a closed fold sends no queries. */
  readonly children: ReactNode | (() => ReactNode);
}

/** By default a row of a panel, below a hairline. With a class of its own, it stands in the text. */
export function Fold({ title, open = false, className = 'fold', onToggle, children, ...props }: Props) {
  const [isOpen, setOpen] = useState(open);
  return (
    <details
      {...props}
      className={className}
      open={open}
      onToggle={({ target, currentTarget }) => {
        if (target !== currentTarget) return; // React also reports the folds within
        setOpen(currentTarget.open);
        onToggle?.(currentTarget);
      }}
    >
      {/* Screen readers do not agree on the role of a summary. */}
      <summary role="button" aria-expanded={isOpen}>
        {title}
      </summary>
      {typeof children === 'function' ? isOpen && <div className="fold-body">{children()}</div> : children}
    </details>
  );
}
