// Another deployment in place of the present one: its first preset, with the same version, seed and workload. Pure.
import { parseConfig } from '../../../engine/config';
import type { Config } from '../../../engine/config';
import type { Version } from '../../../engine/versions';
import type { Deployment } from '../../../i18n';
import { firstPresets, presetNamed, versioned, workOf } from '../../../runs/share/presets';
import type { Note, Opening, RunInfo } from '../../store';

interface Running {
  readonly run: Pick<RunInfo, 'config' | 'seed'> | null;
  readonly notes: readonly Note[];
}

export function deployed(deployment: Deployment, { run, notes }: Running, version?: Version): Opening | null {
  const first = presetNamed(firstPresets[deployment]);
  const preset = first && versioned(first, version);
  if (!preset || !run || run.config.lab) return preset && { ...preset, preset: preset.name };
  const usual = workOf(parseConfig(preset.config) as Config); // a preset's configuration is valid
  const work = { ...workOf(run.config), ...workSince(notes) };
  const isUsual = Object.entries(work).every(
    ([field, value]) => field === 'preload' || usual[field as keyof Config] === value,
  );
  const config = { ...preset.config, ...work };
  return { ...preset, config, seed: run.seed, preset: isUsual ? preset.name : null };
}

/** A person's changes of the workload while the run went on. */
export function workSince(notes: readonly Note[]): Partial<Config> {
  const changes = notes.flatMap((note) => {
    if (note.type !== 'workloadChanged') return [];
    const { rate, keys, reads, distribution, readFrom } = note;
    return Object.entries({ rate, keys, reads, distribution, 'read-from': readFrom }).filter(
      ([, value]) => value !== undefined,
    );
  });
  return Object.fromEntries(changes);
}
