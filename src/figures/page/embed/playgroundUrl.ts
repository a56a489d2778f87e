// Makes a share link that opens the figure's current run in the playground.
import { printLink } from '../../../runs/share/codec.ts';
import { mayHavePasswords } from '../../../runs/privacy/privateNames.ts';
import { RULES } from '../../../runs/share/rules.ts';
import type { SharedRun } from '../../../runs/share/run.ts';
import { controls, useStore } from '../../../web/store/index.ts';
import { authoredNow } from '../../../web/store/playback/marks.ts';

/**
 * The playground's URL, relative to the iframe. A site uses embed.htm if its server breaks URLs with .html.
 */
export const playgroundUrl = location.pathname.endsWith('.htm') ? './' : './index.html';

async function publicLinkOf(run: SharedRun): Promise<string | null> {
  if (!mayHavePasswords(run)) return printLink(run);
  const { withoutPasswords } = await import('../../../runs/privacy/passwords/run.ts');
  return printLink(withoutPasswords(run));
}

/** Returns a share link to the current run without its passwords, or null if there is no run or it is too large for a link. */
export async function linkToRun(): Promise<string | null> {
  const authored = authoredNow();
  const record = await controls.fetchRunRecord();
  if (!record) return null;
  const { hash, triple } = record;
  const { config, seed, timeline, end: at } = triple;
  const { playing, speed, director, selection } = useStore.getState();
  const view = { playing, speed, director, selection, panels: [] };
  const run = { rules: RULES, config, seed, timeline, at, hash, view, ...authored };
  const link = await publicLinkOf(run).catch(() => null);
  return link && new URL(`${playgroundUrl}#${link}`, location.href).href;
}
