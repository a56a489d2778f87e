// Groups nodes into the titled boxes of a picture: zones, or hosts if there are no zones, and the servers
// outside the cluster. Pure.
import { zoneName } from '../../i18n/stage';
import { displayName } from './abbreviations';
import { nonMemberNames } from '../../story/state/servers';
import type { StageInput, StageTexts } from './input';

export interface NodeGroup {
  readonly kind: 'zone' | 'host' | 'outside';
  readonly name: string;
  readonly members: readonly string[];
}

export function nodeGroupsOf(input: StageInput): NodeGroup[] {
  const outside = input.deployment === 'cluster' ? [...nonMemberNames(input.nodes, input.deployment)] : [];
  const inside = input.nodes.filter(({ name }) => !outside.includes(name));
  const groupedBy = (kind: 'zone' | 'host'): NodeGroup[] => {
    const groups = new Map<string | null, string[]>();
    for (const node of inside) {
      if (!groups.has(node[kind])) groups.set(node[kind], []);
      groups.get(node[kind])?.push(node.name);
    }
    return [...groups].flatMap(([name, members]) => (name === null ? [] : { kind, name, members }));
  };
  const zones = groupedBy('zone');
  const hosts = groupedBy('host');
  // A single host tells nothing apart. Hosts with one node each are drawn only if they are few, and an author
  // has named them.
  const areNamed = !input.whatIf && hosts.length <= 3 && hosts.every(({ name }) => !/[.:]/.test(name));
  const showsHosts = hosts.length > 1 && (areNamed || hosts.some(({ members }) => members.length > 1));
  return [
    ...(zones.length > 1 || !showsHosts ? zones : hosts),
    ...(outside.length > 0 ? [{ kind: 'outside', name: '', members: outside } as const] : []),
  ];
}

export const nodeGroupTitle = ({ kind, name }: NodeGroup, texts: StageTexts): string =>
  kind === 'zone' ? texts.place(zoneName(name), null) : texts.place(null, displayName(name));
