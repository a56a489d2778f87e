// Labels the streams of requests with "reads" and "writes", while replicas serve reads. Pure.
import { freePlace, placesAlong } from '../diagram/freePlace.ts';
import { centreOf, touchesCircle } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import { sharedObstacles } from '../diagram/obstacles.ts';
import { requestsByServer } from '../diagram/requests.ts';
import type { Scene } from '../diagram/shapes.ts';
import type { StageInput } from '../diagram/input.ts';
import type { Typography } from '../diagram/fontSizes.ts';
import { arrowMessagesIn } from '../diagram/arrowMessages.ts';
import { REQUEST_DOT_EM } from './traffic.ts';
import type { StreamShape } from './traffic.ts';

interface StreamLabelRequest extends Typography {
  readonly input: StageInput;
  readonly scene: Scene;
  occupied(): readonly Box[];
}

const MAX_LABELLED_STREAMS = 6;
const withoutLabel = ({ label: _, ...stream }: StreamShape): StreamShape => stream;

/**
 * Returns the streams with "reads" or "writes" labels where those help and fit. Old labels are always placed
 * anew, even on a stream that stands still, since other texts move.
 */
export function withStreamLabels(original: StreamShape[], request: StreamLabelRequest): StreamShape[] {
  const streams = original.map((stream) => (stream.label ? withoutLabel(stream) : stream));
  const { input, scene, type, measure } = request;
  if (streams.length < 2 || streams.length > MAX_LABELLED_STREAMS) return streams;
  const classified = streams.map((stream) => {
    const node = input.nodes.find(({ name }) => name === stream.server);
    const requests = requestsByServer(input).get(node?.index ?? -1) ?? [];
    const reads = requests.filter(({ isRead }) => isRead).length;
    const kind = reads === 0 ? 'writes' : reads === requests.length ? 'reads' : 'both';
    return {
      stream,
      kind,
      isReadReplica: node?.role === 'replica' && kind === 'reads' && reads > 2,
    } as const;
  });
  if (!classified.some(({ isReadReplica }) => isReadReplica) || arrowMessagesIn(input, []).length > 0)
    return streams;
  const taken = [
    ...request.occupied(),
    ...sharedObstacles(scene, request),
    ...(scene.cards ?? []).map(({ box }) => box),
    ...[...scene.links, ...scene.rays, ...(scene.lines ?? [])].map(({ path }) => path),
  ];
  return classified.map(({ stream, kind }) => {
    const text = input.texts.clients.streams[kind];
    const size = { width: measure(text, 'plain', type.facts) + 2, height: type.line };
    const { path, width } = stream.course;
    const aside = 1.15 + width / 2 / size.height;
    const ribbons = streams.map(({ course }) => course.path);
    const box =
      !stream.isStopped &&
      (freePlace(placesAlong(path, size, [aside, -aside]), [...taken, ...ribbons], scene.layout) ??
        freePlace(placesAlong(path, size, [0]), taken, scene.layout));
    if (!box) return stream;
    taken.push(box);
    const r = (REQUEST_DOT_EM * type.facts) / 2;
    const dots = stream.dots.filter((dot) => !touchesCircle(box, { ...dot, r }));
    return { ...stream, dots, label: { text, ...centreOf(box), box } };
  });
}
