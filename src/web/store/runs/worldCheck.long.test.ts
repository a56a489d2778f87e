// The page opens what an address names without `checkWorld`, so every such world must pass it.
import { expect, test, vi } from 'vitest';
import { isConfigError } from '../../../engine/config.ts';
import { versions } from '../../../engine/versions/index.ts';
import { comparables } from '../../../runs/scenarios/presets.ts';
import { parseQuery } from '../../../runs/urls/query.ts';
import { scenarioNames } from '../../../runs/scenarios/index.ts';
import { firstRunFromUrl } from '../../ui/run/pageUrl.ts';
import { validateOpening } from './opening.ts';
import { useStore } from '../stores.ts';
import { checkWorld } from './worldCheck.ts';

test('a line with which no server would start is refused, and shown', () => {
  const world = { config: { parameters: { appendfsync: 'sometimes' } }, seed: 1 };
  expect(checkWorld(world)).toMatchObject({ field: 'appendfsync' });
  expect(useStore.getState().problem).toMatchObject({ kind: 'config', error: { field: 'appendfsync' } });
});

test.each(scenarioNames)(
  '%s has valid lines on every version, and so has what it is compared with',
  async (name) => {
    vi.stubGlobal('location', { search: '', hash: '' });
    const refused: string[] = [];
    for (const version of versions)
      for (const other of comparables) {
        const search = `?scenario=${name}&version=${version}&compare=${other}`;
        const { opening, beside } = await firstRunFromUrl(parseQuery(search), 'two');
        const parsed = [opening, beside ?? opening].filter((world) => !isConfigError(validateOpening(world)));
        if (parsed.some(checkWorld)) refused.push(search);
      }
    expect(refused).toEqual([]);
  },
);
