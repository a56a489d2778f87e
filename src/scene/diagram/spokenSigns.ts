// Describes a node's failing requests and outgoing arrows for a screen reader. Pure.
import { promotionArrowsIn } from './promotion.ts';
import { failingRequestsAt } from './requests.ts';
import type { NodeView, StageInput } from './input.ts';
import { arrowMessagesIn, arrowWordings } from './arrowMessages.ts';

export function describeNodeSigns(node: NodeView, input: StageInput): string[] {
  const { texts } = input;
  const failing = failingRequestsAt(node, input);
  const sent = node.sent ? arrowMessagesIn(input, []).filter(({ from }) => from === node.name) : [];
  return [
    ...(failing > 0 ? texts.failing(failing).slice(0, 1) : []),
    ...promotionArrowsIn(input).flatMap(({ from, to }) =>
      to === node.name ? texts.flow.promoted(from) : [],
    ),
    ...sent.map((message) => texts.arrowTo(message.to, arrowWordings(message, texts)[0] ?? '')),
  ];
}
