// The named boxes of Flow: zones, or without zones the hosts, and one box for the servers outside the cluster. Pure.
import { zoneName } from '../../i18n/stage';
import { rounded } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import { shownName } from '../diagram/marks';
import { outsidersIn } from '../diagram/servers';
import type { StageInput } from '../diagram/stage';
import type { FlowRequest } from './clients';
import type { Zone } from './rows';
import type { Words } from './words';

export function zonesOf(input: StageInput): Zone[] {
  const outside = input.deployment === 'cluster' ? [...outsidersIn(input.nodes, input.deployment)] : [];
  const inside = input.nodes.filter(({ name }) => !outside.includes(name));
  const groupedBy = (kind: 'zone' | 'host'): Zone[] => {
    const groups = new Map<string | null, string[]>();
    for (const node of inside) {
      if (!groups.has(node[kind])) groups.set(node[kind], []);
      groups.get(node[kind])?.push(node.name);
    }
    return [...groups].flatMap(([name, members]) => (name === null ? [] : { kind, name, members }));
  };
  const [zones, hosts] = [groupedBy('zone'), groupedBy('host')];
  // One host for all, or one for each, tells nothing apart.
  const sharesHosts = hosts.length > 1 && hosts.some(({ members }) => members.length > 1);
  return [
    ...(zones.length > 1 || !sharesHosts ? zones : hosts),
    ...(outside.length > 0 ? [{ kind: 'outside', name: '', members: outside } as const] : []),
  ];
}

/** With round corners, and a gap for the title in its upper edge. */
function outline(box: Box, [from, to]: readonly [number, number], r: number): string {
  const [left, right, top, bottom] = [
    rounded(box.left),
    rounded(box.right),
    rounded(box.top),
    rounded(box.bottom),
  ];
  const corner = (x: number, y: number): string => `A${r},${r} 0 0 1 ${rounded(x)},${rounded(y)}`;
  return (
    `M${rounded(to)},${top}H${rounded(right - r)}${corner(right, top + r)}V${rounded(bottom - r)}${corner(right - r, bottom)}` +
    `H${rounded(left + r)}${corner(left, bottom - r)}V${rounded(top + r)}${corner(left + r, top)}H${rounded(from)}`
  );
}

export function zoneShapes({ input, layout, type, measure }: FlowRequest): Words[] {
  const { texts, nodes, subject } = input;
  const dead = new Set(nodes.flatMap(({ name, process }) => (process === 'dead' ? name : [])));
  const x = layout.sizes.label;
  const widthOf = (text: string): number => measure(text, 'strong', type.facts);
  return layout.zones.map(({ kind, name, members, box }, at) => {
    const isLost = kind !== 'outside' && members.every((member) => dead.has(member));
    const place = kind === 'zone' ? texts.place(zoneName(name), null) : texts.place(null, shownName(name));
    const wordings =
      kind === 'outside'
        ? [texts.flow.outside]
        : [...(isLost ? [texts.flow.lostPlace(place)] : []), place, name];
    const text = wordings.find((each) => x + widthOf(each) < box.right - 4) ?? '';
    const tone = isLost || subject?.place === name ? 'failed' : 'quiet';
    const path = outline(box, [x - 5, x + widthOf(text) + 5], Math.round(type.facts * 0.7));
    return {
      texts: [
        { key: `zone ${at}`, text, tone, isStrong: true, size: type.facts, anchor: 'start', x, y: box.top },
      ],
      strokes: [{ kind: 'frame', path, tone }],
    };
  });
}
