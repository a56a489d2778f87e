// The plugins' warnings, on standard error. Not as messages of the file: Docusaurus drops those, and `remark --frail` fails on them.
import type { Mistake } from '../../runs/transcript/index.ts';
import { describeIn } from './block.ts';

/**
 * The warnings already printed. Sites render a page several times, and with several instances of a plugin.
 */
const printed = new Set<string>();

export function warnIn(file: string | undefined, warning: Mistake): void {
  const text = describeIn(file, { ...warning, message: `warning: ${warning.message}` });
  // oxlint-disable-next-line no-console -- this folder does not depend on Node
  if (!printed.has(text)) console.warn(text);
  printed.add(text);
}
