// The sentence with which a preset opens stays for three simulated seconds: twelve real ones at the calm pace.
import { expect, test } from 'vitest';
import { catalogue } from '../../i18n/en/index.ts';
import { presets } from '../../runs/scenarios/presets.ts';
import { CALM_PACE } from '../../worker/director/directorState.ts';
import { isSentinel, isServer } from '../state/servers.ts';
import { firstBriefNoteNumber, firstRecentNoteNumber } from '../state/facts.ts';
import { sentenceOf } from './index.ts';
import { startPreset, kill, say } from '../testdata/playPreset.ts';
import type { PresetSnapshot } from '../testdata/playPreset.ts';

const READING_US = 12_000_000 * CALM_PACE;
const costless = {
  unserved: 0,
  outages: 0,
  lost: 0,
  keysLost: 0,
  stillLost: 0,
  atRisk: 0,
  earlierOutage: false,
  earlierLoss: false,
  writesTo: null,
};

function headlineAt({ nodes, run, ...played }: PresetSnapshot, at: number): string {
  const known = {
    ...played,
    ...costless,
    run: { ...run, number: 1, seed: 7, processes: [] },
    nodes: nodes.filter(isServer),
    sentinels: nodes.filter(isSentinel),
    justFrom: firstBriefNoteNumber(played.notes, at),
    recentFrom: firstRecentNoteNumber(played.notes, at),
  };
  const { headline } = sentenceOf(known, catalogue, { mode: 'playground' });
  return headline.replace(/\d+ s\b/, ''); // a lag that grows makes no other sentence
}

test.each(presets)('$name keeps its first sentence, unless a fault comes', ({ name, from, timeline }) => {
  const end = Math.min(from + READING_US, timeline.find(({ at }) => at > from)?.at ?? Infinity);
  const playing = startPreset(name);
  const seen = new Set<string>();
  for (let at = from; at < end; at += 500_000) {
    playing.run(at / 1e6);
    seen.add(headlineAt(playing.look(), at));
  }
  expect([...seen]).toEqual([...seen].slice(0, 1));
});

test.each([
  [kill('n1'), 'n1 is dead'],
  [say('n1', 'GET foo'), 'Three masters share all keys'],
])('a fault replaces it at once, and a command does not: %o', (action, headline) => {
  const playing = startPreset('three-masters');
  playing.run(0.1);
  playing.act(action);
  playing.run(0.11);
  expect(headlineAt(playing.look(), 110_000)).toBe(headline);
});
