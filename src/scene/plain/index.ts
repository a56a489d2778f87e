// Flow as the tour shows it: one app with its last command, and a single server without crown or disk.
import { isServer } from '../../story/state/servers.ts';
import { fitPill } from '../clients/replyPill.ts';
import { boxAt } from '../diagram/boxPlacement.ts';
import type { Size } from '../diagram/boxPlacement.ts';
import { centreOf } from '../diagram/geometry.ts';
import type { Box } from '../diagram/geometry.ts';
import type { StageInput } from '../diagram/input.ts';
import { isRequestMuted, replyWordings } from '../diagram/requestRays.ts';
import type { PillShape } from '../diagram/shapes.ts';
import type { FlowSceneRequest } from '../flow/clients.ts';
import { flow } from '../flow/index.ts';

/** The fixed size of the tour's picture, which the page scales as a whole, px. */
export const PLAIN_SIZE = { width: 344, height: 290 };

/** The servers whose tiles are always requested, so that the tour's next world has them in its first frame. */
const FIRST_SERVERS = ['n1', 'n2'];

const withoutDisk = <Request extends { readonly input: StageInput }>(request: Request): Request => ({
  ...request,
  input: { ...request.input, data: request.input.data && { ...request.input.data, disk: null } },
});

/** Returns the pill beside the app that shows its last command and the reply, or none if they do not fit. */
function commandPills(app: Box, request: FlowSceneRequest): PillShape[] {
  const { input, exchange } = request;
  const hop = exchange?.hops.at(-1);
  if (!exchange || !hop || exchange.key === null || isRequestMuted(exchange, input)) return [];
  const commands = [exchange.text, exchange.text.split(' ').slice(0, 2).join(' ')];
  const answers = hop.answer === '' ? [] : replyWordings(hop, input).map((lines) => lines.join(' '));
  const wordings = [
    ...answers.flatMap((answer) => commands.map((command) => `${command} → ${answer}`)),
    ...commands,
  ];
  const tone = hop.how === 'ok' ? 'agreed' : hop.how === 'waiting' ? 'quiet' : 'failed';
  const beside = (size: Size): Box[] => [
    boxAt({ left: app.right + 10, top: centreOf(app).y - size.height / 2 }, size),
  ];
  return fitPill({ key: 'answer', tone, wordings: wordings.map((text) => [text]) }, beside, [], request);
}

export const plainFlow: typeof flow = {
  ...flow,
  wants: ({ tiles }) => ({ tiles: { servers: [...new Set([...FIRST_SERVERS, ...tiles.servers])], keys: 1 } }),
  bareHeight: () => PLAIN_SIZE.height,
  createLayout() {
    const place = flow.createLayout();
    // The prerendered picture has this size, and the live one must take its place without a jump.
    return (request) =>
      place({
        ...withoutDisk(request),
        ...(request.input.nodes.filter(isServer).length <= 2 && { frame: PLAIN_SIZE }),
      });
  },
  scene(request) {
    const { input, ...rest } = withoutDisk(request);
    const scene = flow.scene({ ...rest, input: { ...input, clientDetails: [] }, exchange: null });
    return {
      ...scene,
      nodes: scene.nodes.map((node) => (scene.nodes.length > 1 ? node : { ...node, crowned: false })),
      pills: scene.clients.slice(0, 1).flatMap(({ box }) => commandPills(box, request)),
    };
  },
};
