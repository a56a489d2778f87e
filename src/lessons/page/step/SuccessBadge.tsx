// The badge for a solved task or puzzle. Its rays fly out once; with reduced motion they are static.
import type { CSSProperties } from 'react';
import { useStore } from '../../../web/store/index.ts';
import { isMotionReduced } from '../../../web/ui/browser/reducedMotion.ts';

const RAYS = 12;

export function SuccessBadge({ isPerfect = false }: { readonly isPerfect?: boolean }) {
  const isStill = useStore(({ settings }) => isMotionReduced(settings.motion));
  return (
    <span className="won-badge" data-still={isStill} data-perfect={isPerfect} aria-hidden="true">
      {Array.from({ length: RAYS }, (_, i) => (
        <i key={i} style={{ '--turn': `${i / RAYS}turn` } as CSSProperties} />
      ))}
    </span>
  );
}
