// Builds the display name of a world. Pure.
import type { Catalogue } from '../../../i18n/index.ts';
import { kept, presetNamed } from '../../../runs/scenarios/presets.ts';
import type { RunInfo } from '../../store/index.ts';

/** The directives that every world on the page has, and that its name leaves out. */
const pageDirectives = ['enable-debug-command'];

/**
 * Returns the name of the world's preset, or else its deployment and size, followed by its own redis.conf
 * directives.
 */
export function worldName(words: Catalogue, run: RunInfo | null): string {
  if (!run) return '';
  const preset = presetNamed(run.config.lab ? 'lab' : (run.preset ?? ''));
  const { deployment, masters, replicas, parameters } = run.config;
  const name = preset
    ? words.scenarios[preset.name].title
    : `${deployment}: ${words.masters(masters)}, ${words.replicas(masters * replicas)}`;
  const hidden = preset ? [...pageDirectives, ...kept] : pageDirectives;
  const ownDirectives = Object.entries(parameters).filter(
    ([parameter, value]) =>
      value !== '' && !hidden.includes(parameter) && preset?.config.parameters?.[parameter] !== value,
  );
  return [name, ...ownDirectives.map((pair) => pair.join(' '))].join(', ');
}
