// The SVG of a strip, or of a swatch in its legend. It is stretched to its place.
import type { Box, StripPath } from '../../../export/comparison/strip.ts';

export const SWATCH = { x: 3, y: 3, width: 14, height: 14 };

interface Props {
  readonly paths: readonly StripPath[];
  readonly box: Box;
  readonly className: string;
}

export const StripPaths = ({ paths, box: { x, y, width, height }, className }: Props) => (
  <svg
    className={className}
    viewBox={`${x} ${y} ${width} ${height}`}
    preserveAspectRatio="none"
    aria-hidden="true"
  >
    {paths.map(({ d, fill }) => (
      <path key={fill} d={d} fill={fill} />
    ))}
  </svg>
);
