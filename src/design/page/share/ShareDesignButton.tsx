// The button that opens Share for one design or two.
import type { Design } from '../../design.ts';
import type { Scorecard } from '../useScorecard.ts';

interface Props {
  readonly className: string;
  readonly label: string;
  readonly designs: readonly Design[];
  /** The scorecard of each design. */
  readonly scorecards: readonly Scorecard[];
}

export function ShareDesignButton({ className, label }: Props) {
  return (
    <button type="button" className={className} aria-haspopup="dialog">
      {label}
    </button>
  );
}
