// Follows `only`, `headline` and `bare`, and the headlines of marks. Boundary: store/direction.ts passes them to the scene.
import { NO_HEADLINE } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { headlineAt } from '../../runs/transcript';
import { ownActions } from '../panels/time/actionText';
import { frames, useStore } from '../store';
import { useDirection } from '../store/direction';

/** The words of a mark are about the author's run, so they end at a reader's first action. */
function markedHeadline(at: number): string | null {
  const { opened, branches, strip } = useStore.getState();
  const headline = headlineAt(opened?.world.marks ?? [], at);
  return headline !== null && ownActions(branches, strip.actions).every((own) => own.at > at)
    ? headline
    : null;
}

/** Returns how to stop. */
export function followDirection({ only, headline, bare }: Query): () => void {
  const given = headline === NO_HEADLINE ? null : headline;
  useDirection.setState({ only, isBare: bare === true, headline: given });
  document.documentElement.toggleAttribute('data-bare', bare === true);
  return frames.subscribe(({ at }) => {
    const now = markedHeadline(at) ?? given;
    const isNew = now !== useDirection.getState().headline;
    if (isNew && !useStore.getState().isJumping) useDirection.setState({ headline: now });
  });
}

/** The element tells a bare figure the colours of its page. */
export function takeColours(search: string): void {
  const given = new URLSearchParams(search);
  for (const [property, name] of Object.entries({ paper: 'paper', surface: 'paper', ink: 'ink' })) {
    const colour = given.get(name) ?? '';
    document.documentElement.style.setProperty(
      `--hs-${property}`,
      CSS.supports('color', colour) ? colour : '',
    );
  }
}
