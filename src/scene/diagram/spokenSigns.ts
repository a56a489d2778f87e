// Describes a node's failing requests and outgoing arrows for a screen reader. Pure.
import { failingAt } from './requests';
import type { NodeView, StageInput } from './stage';
import { messagesIn, wordingsOf } from './messages';

export function spokenSigns(node: NodeView, input: StageInput): string[] {
  const { texts } = input;
  const failing = failingAt(node, input);
  const sent = node.sent ? messagesIn(input, []).filter(({ from }) => from === node.name) : [];
  return [
    ...(failing > 0 ? texts.failing(failing).slice(0, 1) : []),
    ...sent.map((message) => texts.arrowTo(message.to, wordingsOf(message, texts)[0] ?? '')),
  ];
}
