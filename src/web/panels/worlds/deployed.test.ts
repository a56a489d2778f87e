// Another deployment keeps the seed and the settings of the clients.
import { expect, test } from 'vitest';
import { parseConfig } from '../../../engine/config';
import type { Config } from '../../../engine/config';
import { firstPresets, presetNamed } from '../../../runs/share/presets';
import type { Note } from '../../store';
import { deployed } from './deployed';

const run = { config: parseConfig(presetNamed(firstPresets.cluster)?.config ?? {}) as Config, seed: 11 };

test('another deployment has the seed and the workload of the run before it', () => {
  const usual = deployed('cluster', { run, notes: [] });
  expect(usual).toMatchObject({ preset: firstPresets.cluster, seed: 11 });
  const busier = { type: 'workloadChanged', rate: 777 } as Note;
  expect(deployed('sentinel', { run, notes: [busier] })).toMatchObject({
    config: { deployment: 'sentinel', rate: 777, keys: run.config.keys },
    seed: 11,
    preset: null,
  });
});

test('before any run there is only the preset', () => {
  const preset = firstPresets.standalone;
  expect(deployed('standalone', { run: null, notes: [] })).toMatchObject({
    preset,
    seed: presetNamed(preset)?.seed,
  });
});
