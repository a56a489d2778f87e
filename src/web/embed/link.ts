// The link to the run as it stands, for the page around the frame. It opens the whole page.
import { printLink } from '../../runs/share/codec';
import { RULES } from '../../runs/share/rules';
import { controls, useStore } from '../store';
import { authoredNow } from '../store/marks';

/** embed.htm is for servers that break addresses with .html. */
export const wholePage = location.pathname.endsWith('.htm') ? './' : './index.html';

/** Null when there is no run, or when it is too large for a link. */
export async function linkToRun(): Promise<string | null> {
  const authored = authoredNow();
  const record = await controls.record();
  if (!record) return null;
  const { hash, triple } = record;
  const { config, seed, timeline, end: at } = triple;
  const { playing, speed, director, selection } = useStore.getState();
  const view = { playing, speed, director, selection, panels: [] };
  const link = await printLink({ rules: RULES, config, seed, timeline, at, hash, view, ...authored }).catch(
    () => null,
  );
  return link && new URL(`${wholePage}#${link}`, location.href).href;
}
