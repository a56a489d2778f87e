// The button that opens Share for one design or two.
import { useState } from 'react';
import type { ComponentType } from 'react';
import { createPortal } from 'react-dom';
import { lazyImport, loadFailureReporter } from '../../../web/store/index.ts';
import { ErrorBoundary } from '../../../web/ui/loading/lazyComponent.tsx';
import type { Design } from '../../design.ts';
import type { Scorecard } from '../useScorecard.ts';
import type { ShareDesignProps } from './ShareDesignDialog.tsx';

interface Props {
  readonly className: string;
  readonly label: string;
  readonly designs: readonly Design[];
  /** The scorecard of each design. */
  readonly scorecards: readonly Scorecard[];
  /** The URL that the link opens, without its hash. By default it is the board's. */
  readonly page?: string | undefined;
}

export function ShareDesignButton({ className, label, ...shared }: Props) {
  const [Dialog, setDialog] = useState<ComponentType<ShareDesignProps> | null>(null);
  async function open(): Promise<void> {
    const { ShareDesignDialog } = await lazyImport(
      () => import('./ShareDesignDialog.tsx'),
      loadFailureReporter('share'),
    );
    setDialog(() => ShareDesignDialog);
  }
  return (
    <>
      <button type="button" className={className} aria-haspopup="dialog" onClick={() => void open()}>
        {label}
      </button>
      {Dialog && (
        <ErrorBoundary>
          {createPortal(<Dialog {...shared} onClose={() => setDialog(null)} />, document.body)}
        </ErrorBoundary>
      )}
    </>
  );
}
