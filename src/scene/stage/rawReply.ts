// Shows a redirect as the server sent it, in place of the short text in its pill. That happens after a click
// on the pill, or while its client is selected. Pure.
import type { Layout, SceneRequest } from '../diagram/layout.ts';
import { answeredHop } from '../diagram/requestRays.ts';
import type { PillShape, Scene } from '../diagram/shapes.ts';

export function withRawReply<S extends Scene>(
  scene: S,
  { input, exchange, type, measure }: SceneRequest<Layout>,
): S {
  const hop =
    exchange && (input.showsRawReply || input.selection === exchange.client) && answeredHop(exchange);
  if (!hop) return scene;
  const lastSpace = hop.answer.lastIndexOf(' ');
  const lines = [hop.answer.slice(0, lastSpace), hop.answer.slice(lastSpace + 1)];
  const width = Math.max(...lines.map((line) => measure(line, 'mono', type.mono))) + type.mono * 1.4;
  const expanded = (pill: PillShape): PillShape => {
    const x = Math.max(width / 2, Math.min(scene.layout.width - width / 2, pill.x));
    return { ...pill, lines, x, width, height: type.mono * 3.3 };
  };
  return { ...scene, pills: scene.pills.map((pill) => (pill.tone === 'redirected' ? expanded(pill) : pill)) };
}
