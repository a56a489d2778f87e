// Applies an author's display options: `only`, `headline`, `bare`, `mesh`, the headlines of marks, and the
// host page's colours.
// Boundary: store/figure/authorOptions.ts passes them to the scene.
import { NO_HEADLINE } from '../../../runs/urls/query.ts';
import type { Query } from '../../../runs/urls/query.ts';
import { useAuthorOptions } from '../../../web/store/figure/authorOptions.ts';
import { syncMarkHeadlines } from '../../../web/store/playback/marks.ts';

/**
 * Stores the display options, and shows the headline of each mark as time passes. Returns the unsubscribe
 * function.
 */
export function applyDisplayOptions({ only, headline, bare, mesh }: Query): () => void {
  const fixedHeadline = headline === NO_HEADLINE ? null : headline;
  useAuthorOptions.setState({ only, isBare: bare === true, hasMesh: mesh === true, headline: fixedHeadline });
  document.documentElement.toggleAttribute('data-bare', bare === true);
  return syncMarkHeadlines(fixedHeadline);
}

/**
 * Sets the CSS colour variables from the URL parameters `paper` (background) and `ink` (text). With these,
 * <hashslot-player> passes the host page's colours to a `bare` figure.
 */
export function applyHostColours(search: string): void {
  const parameters = new URLSearchParams(search);
  for (const [property, name] of Object.entries({ paper: 'paper', surface: 'paper', ink: 'ink' })) {
    const colour = parameters.get(name) ?? '';
    document.documentElement.style.setProperty(
      `--hs-${property}`,
      CSS.supports('color', colour) ? colour : '',
    );
  }
}
