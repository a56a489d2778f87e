// What is said of a server's data: endangered and lost writes, memory and disk. Boundary: words only; each view places them.
import type { Wordings } from '../../i18n/data';
import type { DataView } from '../../story/state/run';
import { keyCountOf } from './keyCounts';
import { keysOf } from './metrics';
import { isServer } from '../../story/state/servers';
import type { NodeView, StageInput, StageTexts } from './stage';

export interface Pile {
  readonly kind: 'unreplicated' | 'atRisk' | 'lost';
  readonly name: string;
  readonly writes: number;
  /** Lost initial keys. */
  readonly keys: number;
  /** For a place at its server, the longest first. */
  readonly wordings: Wordings;
}

/** At a server with writes at risk, a second count of mostly the same writes is left out. */
const eachPile = ({ lost, atRisk, unreplicated }: DataView, { data: texts }: StageTexts): Pile[] => [
  ...lost.map((each): Pile => ({
    ...each,
    kind: 'lost',
    wordings: texts.lost(each.writes, each.keys),
  })),
  ...atRisk.map(({ name, writes, isOnDisk }): Pile => ({
    kind: 'atRisk',
    name,
    writes,
    keys: 0,
    wordings: texts.atRisk(writes, isOnDisk),
  })),
  ...unreplicated
    .filter(({ name }) => atRisk.every((other) => other.name !== name))
    .map(({ name, writes, isPartial }): Pile => ({
      kind: 'unreplicated',
      name,
      writes,
      keys: 0,
      wordings: texts.unreplicated(writes, isPartial ? '+' : ''),
    })),
];

/** The headline counts the last loss alone, so the only red pile says when it counts more. */
export function pilesIn(data: DataView, texts: StageTexts): Pile[] {
  const isSum = data.hasLostAgain && data.lost.length === 1;
  return eachPile(data, texts).map((pile) =>
    isSum && pile.kind === 'lost'
      ? { ...pile, wordings: pile.wordings.map((lines) => texts.data.inAll(lines)) }
      : pile,
  );
}

export const pileText = (pile: Pile): string => pile.wordings[0]?.join(' ') ?? '';

/** The memory or the disk of a single server. */
export interface Store {
  readonly kind: 'memory' | 'disk';
  readonly title: string;
  readonly keys: string;
  /** What is not safe yet, or empty. */
  readonly pending: string;
  /** Its keys, as a share of those in the fuller of the two. */
  readonly filled: number;
}

export function storesIn({
  data,
  nodes,
  metrics,
  texts: { data: texts },
}: Pick<StageInput, 'data' | 'nodes' | 'metrics' | 'texts'>): Store[] {
  const node = nodes.find(({ name }) => name === data?.disk?.name);
  if (!data?.disk || !node || !isServer(node)) return [];
  const { file, keys, pending } = data.disk;
  const inMemory = keysOf(node, metrics);
  const holding = (held: number) => ({
    keys: held === 0 ? texts.empty : texts.keys(held),
    filled: held / Math.max(1, keys, inMemory),
  });
  return [
    {
      kind: 'memory',
      title: texts.memory,
      ...holding(inMemory),
      pending: pending > 0 && file !== 'aof' ? texts.unsaved(pending) : '',
    },
    {
      kind: 'disk',
      title: file ? `${texts.disk} · ${texts.file[file]}` : texts.disk,
      ...holding(keys),
      pending: pending > 0 && file === 'aof' ? texts.unsynced(pending) : '',
    },
  ];
}

export const storeText = ({ title, keys, pending }: Store): string =>
  `${title}: ${keys}${pending && `, ${pending}`}`;

/** What the picture shows at a server besides its label. */
export function dataBeside(name: string, input: StageInput): string[] {
  const { data, texts } = input;
  if (!data) return [];
  return [
    ...(data.disk?.name === name ? storesIn(input).map(storeText) : []),
    ...pilesIn(data, texts).flatMap((pile) => (pile.name === name ? pileText(pile) : [])),
  ];
}

/** For a server's accessible description. */
export const spokenData = (node: NodeView, input: StageInput): string =>
  [keyCountOf(node, input)?.text ?? [], dataBeside(node.name, input)].flat().join(', ');
