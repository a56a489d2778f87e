// Chooses the paragraph that opens the story. It says what a kill leads to only if the forecast says the
// same. Pure.
import type { Catalogue } from '../../i18n/index.ts';
import type { OpeningText, StartKind } from '../../i18n/texts/story/chapters.ts';
import { presetNamed } from '../../runs/scenarios/presets.ts';
import type { PresetName } from '../../runs/scenarios/presets.ts';
import { scriptOf } from '../state/guide.ts';
import { hasConnectionPool } from '../state/run.ts';
import type { RunView } from '../state/run.ts';
import type { Chapter } from './index.ts';
import { isWorldUntouched } from './forecast.ts';
import type { StepForecast, ForecastInput } from './forecast.ts';

/** Which opening paragraph applies: a preset's own, or else the general one for a kind of world. */
export interface OpeningChoice {
  /** The kind of world whose general paragraph applies, or null if none does. */
  readonly kind: StartKind | null;
  /**
   * The name of the preset whose own paragraph applies. Null without a preset, or once a change has made its
   * paragraph untrue.
   */
  readonly preset: PresetName | null;
}

function openingKindOf({ ahead }: StepForecast, { run: { config }, nodes }: ForecastInput): StartKind | null {
  const steps = ahead[0] === 'killMaster' ? ahead : [];
  if (config.deployment === 'cluster') return steps.includes('elect') ? 'cluster' : 'anyCluster';
  if (nodes.length === 1) return 'standalone';
  if (steps.includes('promoteByHand'))
    return nodes.filter(({ role }) => role === 'replica').length > 1 ? 'replication' : 'oneReplica';
  if (!steps.includes('sentinelPromotes')) return null;
  const sentinels = nodes.filter(({ role }) => role === 'sentinel').length;
  if (sentinels === 1) return 'oneSentinel';
  return config.quorum > sentinels / 2 ? 'sentinel' : 'lowQuorum';
}

/**
 * The state from which the opening is chosen. `actions` are all actions of the run, including future ones.
 */
type OpeningInput = ForecastInput & Pick<RunView['strip'], 'actions'>;

/**
 * Returns the name of the run's preset, or null if there is none or the run differs from it. A run from a
 * file or a link gets a preset's name if only its world matches, so it may lack the preset's scripted actions
 * or have more parameters.
 */
function unchangedPreset(
  chapters: readonly Chapter[],
  { run, cuts, notes, actions }: OpeningInput,
): PresetName | null {
  const preset = presetNamed(run.preset ?? '');
  if (!preset) return null;
  const presetParameters = ['enable-debug-command', ...Object.keys(preset.config.parameters ?? {})];
  const scripted = scriptOf(run.preset);
  const isChanged =
    [...scripted].some((due) => !actions.some(({ at }) => at === due)) ||
    Object.keys(run.config.parameters).some((name) => !presetParameters.includes(name)) ||
    (preset.config.version !== undefined && preset.config.version !== run.config.version) ||
    cuts.length > 0 ||
    chapters.some(({ summary, at }) => summary.type === 'did' && !scripted.has(at)) ||
    notes.some((note) => note.type === 'typed' && /\b(?:config|sentinel)\s+(?:set|re)/i.test(note.line));
  return isChanged ? null : preset.name;
}

/**
 * Returns the name of the run's preset if it is about load, and its size, speed and memory are unchanged.
 * Otherwise null. Such a preset keeps its opening paragraph after the user acts, since the numbers on the
 * page mean nothing without the paragraph.
 */
function unchangedLoadPreset({ run }: OpeningInput): PresetName | null {
  const preset = presetNamed(run.preset ?? '');
  if (!preset?.config.connections) return null;
  const { parameters, ...settings } = preset.config;
  const isSame = (['command-time', 'masters', 'replicas', 'value-size'] as const).every(
    (name) => (settings[name] ?? run.config[name]) === run.config[name],
  );
  return isSame && parameters?.['maxmemory'] === run.config.parameters['maxmemory'] ? preset.name : null;
}

/** Chooses the paragraph that opens the story. `coming` is the forecast of its next steps. */
export function chooseOpening(
  chapters: readonly Chapter[],
  coming: StepForecast,
  now: OpeningInput,
): OpeningChoice {
  if (hasConnectionPool(now.run.config)) return { kind: null, preset: unchangedLoadPreset(now) };
  return isWorldUntouched(chapters, now)
    ? { kind: openingKindOf(coming, now), preset: unchangedPreset(chapters, now) }
    : { kind: null, preset: null };
}

/** Returns the text of the chosen opening in a language, or null if the story has none. */
export const openingParagraph = (
  { kind, preset }: OpeningChoice,
  { scenarios, chapters }: Catalogue,
): OpeningText | null => (preset && scenarios[preset].opening) ?? (kind && chapters.start[kind]);
