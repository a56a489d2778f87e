// An expandable row of the audit, with a status dot, a name and a result. While it is open, it shows its
// details. The stage marks its servers then, and while it has the pointer or the focus.
import { useEffect } from 'react';
import type { ReactNode } from 'react';
import type { LossEnd } from '../../trials/result.ts';
import { leaveRow, openRow, pointAtRow } from '../controls.ts';
import { useYourCluster } from '../state.ts';
import { useAuditWords } from '../words.ts';

interface Props {
  readonly id: string;
  /** How the loss ends, which colours the dot. It is null until that has been measured. */
  readonly end: LossEnd | null;
  readonly name: string;
  readonly result: ReactNode;
  readonly details: ReactNode;
  /** Content that is shown even while the row is collapsed. */
  readonly children?: ReactNode;
}

export function RowItem({ id, end, name, result, details, children }: Props) {
  const { endings } = useAuditWords().yours;
  const isOpen = useYourCluster(({ open }) => open === id);
  useEffect(() => () => leaveRow(id), [id]); // an element that is removed gets no event
  return (
    <li data-end={end ?? 'unknown'}>
      <button
        type="button"
        className="folds"
        aria-expanded={isOpen}
        onClick={() => openRow(isOpen ? null : id)}
        onPointerEnter={() => pointAtRow(id)}
        onPointerLeave={() => leaveRow(id)}
        onFocus={() => pointAtRow(id)}
        onBlur={() => leaveRow(id)}
      >
        <strong>{name}</strong>
        {end && <span className="unseen">{endings[end]}</span>}
        {result}
      </button>
      {isOpen && <div className="yours-more">{details}</div>}
      {children}
    </li>
  );
}
