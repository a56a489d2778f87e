// Follows `only`, `headline` and `bare`, and the headlines of marks. Boundary: store/direction.ts passes them to the scene.
import { NO_HEADLINE } from '../../runs/share/query';
import type { Query } from '../../runs/share/query';
import { useDirection } from '../store/direction';
import { followMarks } from '../store/marks';

/** Returns how to stop. */
export function followDirection({ only, headline, bare, mesh }: Query): () => void {
  const given = headline === NO_HEADLINE ? null : headline;
  useDirection.setState({ only, isBare: bare === true, hasMesh: mesh === true, headline: given });
  document.documentElement.toggleAttribute('data-bare', bare === true);
  return followMarks(given);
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
