// The words of a request in Flow: the command in the clients' box, and the answer in a pill. What has no room is left out. Pure.
import { answeredHop, detailOf, stepBadge, toneOf, wordingsOf } from '../diagram/exchange';
import { pillBox } from '../diagram/gaps';
import { between, touchesCircle } from '../diagram/geometry';
import type { Box } from '../diagram/geometry';
import type { ClientShape, PillShape, RayShape } from '../diagram/shapes';
import type { Exchange } from '../diagram/stage';
import type { SceneRequest } from '../diagram/view';
import type { FlowLayout } from './places';

type Request = SceneRequest<FlowLayout>;
type Lines = ClientShape['lines'];

const linesOf = (kind: Lines[number]['kind'], ...texts: string[]): Lines =>
  texts.flatMap((text) => (text ? { text, kind } : []));

/** The command on one line or on two, and what became of it if that leaves room. The best first. */
function commandWordings(exchange: Exchange, { input }: Request): Lines[] {
  const { kind, text } = detailOf(exchange, input.texts);
  const [verb = '', key = ''] = exchange.text.split(' ');
  const at = text.lastIndexOf(' ') + 1;
  if (kind === 'seeks')
    return [linesOf('detail', text), linesOf('detail', text.slice(0, at).trim(), text.slice(at))];
  const [whole = [], brief = [], bare = []] = [exchange.text, `${verb} ${key}`.trim(), verb].map((each) =>
    linesOf('command', each),
  );
  const detailed = text === '' || kind === 'slot' ? [] : [whole, brief, bare];
  return [
    ...detailed.map((command) => [...command, ...linesOf('detail', text)]),
    whole,
    brief,
    linesOf('command', verb, key),
    bare,
  ];
}

const faces = { name: 'strong', command: 'mono', detail: 'plain' } as const;

export function clientWords(
  exchange: Exchange | null,
  name: string | null,
  box: Box,
  request: Request,
): Pick<ClientShape, 'lines' | 'tone'> {
  const { input, type, measure } = request;
  const fits = (lines: Lines): boolean =>
    lines.every(
      ({ text, kind }) =>
        !text.endsWith('…') && measure(text, faces[kind], type.mono) <= box.right - box.left - 4,
    );
  const lines = exchange && commandWordings(exchange, request).find(fits);
  if (exchange && lines) return { lines, tone: detailOf(exchange, input.texts).tone };
  // Clients that reach both sides of a cut are drawn on both.
  const first = request.layout.clients.find(({ names }) => name !== null && names.includes(name));
  const { clients, sameClients } = input.texts.flow;
  const wordings = [...(first && first.box !== box ? [sameClients] : []), [clients], [name ?? '']];
  return {
    lines: wordings.map((texts) => linesOf('name', ...texts)).find(fits) ?? [],
    tone: 'ink',
  };
}

/** Below or above the clients, clear of the nodes and of the rays of a redirect. Failing that, in the line above all rows. */
export function answerPill(
  exchange: Exchange,
  rays: readonly RayShape[],
  box: Box,
  request: Request,
): PillShape[] {
  const { input, type, measure, layout } = request;
  const hop = answeredHop(exchange);
  if (!hop || detailOf(exchange, input.texts).kind === 'seeks') return [];
  const { node, master, right, isWide } = layout.sizes;
  const ray = rays.findLast(({ server, key }) => server === hop.to && key.endsWith('back'));
  const [key, tone] = [
    `${exchange.client}#${exchange.number} ${hop.to}`,
    ray ? toneOf[ray.kind] : 'quiet',
  ] as const;
  const badges = rays.flatMap((each) => (each.step ? stepBadge(each, type) : []));
  const shafts = rays.flatMap(({ from, to, step }) =>
    step ? [0.1, 0.25, 0.4, 0.6, 0.75, 0.9].map((share) => ({ ...between(from, to, share), r: 1 })) : [],
  );
  const island =
    layout.islands.length > 1 ? layout.islands.find((each) => each.box.bottom > box.top)?.box : undefined;
  const isFree = (at: Box): boolean =>
    at.right <= node - master - 2 &&
    at.top >= (island?.top ?? 0) - type.line / 2 &&
    at.bottom <= (island?.bottom ?? layout.height) &&
    ![...badges, ...shafts].some((circle) => touchesCircle(at, circle));
  const sides = (layout.seats.get(hop.to)?.y ?? Infinity) < box.top ? [-1, 1] : [1, -1]; // first that of the server that answers
  const sized = wordingsOf(hop, input).map((lines) => ({
    key,
    tone,
    lines,
    width: Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono,
    height: type.mono * (0.5 + 1.3 * lines.length),
  }));
  const beside = sized.flatMap((pill) =>
    sides.map((side) => ({
      ...pill,
      x: Math.max(box.left - 3 + pill.width / 2, (box.left + box.right) / 2),
      y: (side > 0 ? box.bottom : box.top) + side * (5 + pill.height / 2),
    })),
  );
  const onTop = sized
    .filter(({ lines }) => lines.length === 1)
    .map((pill) => ({
      ...pill,
      height: type.line + 1,
      x: (isWide ? node : box.left) + pill.width / 2,
      y: type.line / 2 + 1.5,
    }));
  const wordsIn = ({ lines }: PillShape): number => lines.join(' ').length;
  const free = [
    ...beside.filter((pill) => isFree(pillBox(pill))),
    ...onTop.filter((pill) => pillBox(pill).right <= right),
  ];
  return (badges.length > 0 ? free.toSorted((a, b) => wordsIn(b) - wordsIn(a)) : free).slice(0, 1);
}
