// The dotted lines from a design's only master to its replicas. In a cluster, captions name the masters instead.
import { useLayoutEffect, useRef, useState } from 'react';
import { piecesWith } from '../../design.ts';
import type { Design } from '../../design.ts';
import { mastersOf } from '../../replicas.ts';

const MAX_RISE_PX = 34;

/** Returns an arc between the upper edges of two discs, in the coordinates of `frame`. */
function arcBetween(from: DOMRect, to: DOMRect, frame: DOMRect): string {
  const side = to.x + to.width / 2 >= from.x + from.width / 2 ? 1 : -1;
  const portOf = ({ x, y, width }: DOMRect, direction: number) =>
    [x - frame.x + width * (0.5 + 0.36 * direction), y - frame.y + width * 0.13] as const;
  const [[x1, y1], [x2, y2]] = [portOf(from, side), portOf(to, -side)];
  const top = Math.min(y1, y2) - Math.min(MAX_RISE_PX, 0.3 * Math.abs(x2 - x1));
  const bend = 0.25 * (x2 - x1);
  return `M${x1} ${y1}C${x1 + bend} ${top} ${x2 - bend} ${top} ${x2} ${y2}`;
}

export function ReplicationLines({ design }: { readonly design: Design }) {
  const svg = useRef<SVGSVGElement>(null);
  const [arcs, setArcs] = useState('');
  useLayoutEffect(() => {
    const zones = svg.current?.parentElement;
    if (!zones) return;
    const discOf = (name: string) =>
      [...zones.querySelectorAll<HTMLElement>('.piece')]
        .find(({ dataset }) => dataset['name'] === name)
        ?.querySelector('circle')
        ?.getBoundingClientRect();
    const pairs = piecesWith(design, 'master').length === 1 ? [...mastersOf(design)] : [];
    const measure = (): void =>
      setArcs(
        pairs
          .map(([replica, master]) => {
            const [from, to] = [discOf(master), discOf(replica)];
            return from && to ? arcBetween(from, to, zones.getBoundingClientRect()) : '';
          })
          .join(''),
      );
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(zones);
    return () => observer.disconnect();
  }, [design]);
  return (
    <svg ref={svg} className="replication-lines" aria-hidden="true">
      <path d={arcs} />
    </svg>
  );
}
