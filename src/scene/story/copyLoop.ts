// A full copy that starts again and again, in any deployment. Pure; the engine counts the attempts.
import type { RepeatedCopy } from '../../i18n/situation';
import type { Known } from './facts';

/** It says nothing of requests: ask `outageOf` first. */
export function repeatedCopyOf({ nodes }: Known): RepeatedCopy | null {
  for (const { name: node, master, copyLoop } of nodes)
    if (copyLoop && master !== null) return { type: 'repeatedCopy', node, master, ...copyLoop };
  return null;
}
