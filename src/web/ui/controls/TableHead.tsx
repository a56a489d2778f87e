// The row of column headings of a table.
import type { ReactNode } from 'react';

interface Props {
  readonly names: readonly ReactNode[];
  /** The headings of further columns that hold numbers, and are aligned like them. */
  readonly figures?: readonly ReactNode[];
}

export const TableHead = ({ names, figures = [] }: Props) => (
  <thead>
    <tr>
      {[...names, ...figures].map((name, at) => (
        <th key={at} scope="col" className={at < names.length ? undefined : 'figure'}>
          {name}
        </th>
      ))}
    </tr>
  </thead>
);
