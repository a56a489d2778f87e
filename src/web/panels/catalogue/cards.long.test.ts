// Each topic ends on the answer to its question, and its card shows that ending in the view in which it opens.
import { describe, expect, test } from 'vitest';
import { clickThrough } from '../../../../e2e/judges/picture/clicker.ts';
import { create } from '../../../engine/index.ts';
import { drawnBounds } from '../../../figures/picture/drawnBounds.ts';
import { saidAt } from '../../../figures/picture/moment.ts';
import type { Moment } from '../../../figures/picture/watch.ts';
import { carryOut } from '../../../figures/picture/work.ts';
import { SIZE, boundsOfNodes } from '../../../figures/thumbnails/crop.ts';
import { drawThumbnail } from '../../../figures/thumbnails/draw.ts';
import { playScenario } from '../../../figures/thumbnails/ending.ts';
import { english } from '../../../i18n/index.ts';
import { presetFor } from '../../../runs/scenarios/presets.ts';
import { topics } from '../../../runs/scenarios/topics.ts';
import type { TopicName } from '../../../runs/scenarios/topics.ts';
import { shownView } from '../../store/stage/views.ts';

const factsOf = ({ facts: { nodes, cuts, stillLost: writesLost } }: Moment) => ({
  /** For each server: `master`, `dead`, or the name of its master. */
  roles: nodes.map(({ process, master }) => (process === 'up' ? (master ?? 'master') : process)).join(' '),
  keys: nodes.map(({ keys }) => keys),
  isCut: cuts.length > 0,
  hasLoss: writesLost > 0,
});

/** What must still be true at the end of each topic, so that the picture can answer its question. */
const answers: Readonly<Record<TopicName, Partial<ReturnType<typeof factsOf>>>> = {
  failover: { roles: 'dead master master master n2 n3' },
  cache: { roles: 'master' },
  app: { roles: 'dead master' },
  loss: { roles: 'dead master', hasLoss: true },
  slots: { keys: [1, 2, 1] },
  load: { roles: 'master' },
  growth: { roles: 'master master master master', keys: [251, 250, 250, 249] },
  partition: { roles: 'master master', isCut: true },
  persistence: { roles: 'master', hasLoss: true },
  replication: { roles: 'dead master', hasLoss: false },
  sentinel: { roles: 'dead n3 master' },
  operations: { roles: 'master master master n1 dead n3 n2' },
};

function* drawEnding({ scenario }: (typeof topics)[number]) {
  const played = yield* playScenario(scenario);
  return { ...played, card: yield* drawThumbnail(played, played.ending.at, 'card') };
}

describe.each(topics)('$name', (topic) => {
  const preset = presetFor(topic.scenario);
  const { ending, pauses, view, card } = carryOut(drawEnding(topic));

  test('ends on its answer', () => {
    expect(factsOf(ending)).toMatchObject(answers[topic.name]);
  });

  test('has the card of the pause at which a clicker on the page ends, in the same view', () => {
    const { forwards } = clickThrough(preset);
    expect(forwards).toHaveLength(pauses.length + 1);
    expect(forwards.at(-1)?.split(' / ')[0]).toBe(saidAt(ending, english, false).headline);
    const { name, config, seed } = preset;
    const run = { number: 1, preset: name, config: create(config, seed).config, seed, processes: [] };
    expect(view).toBe(shownView({ run, opened: null, view: null }));
  });

  test('has a card without words, which its drawing fills, and which has all of its subject', () => {
    expect(card.svg).not.toContain('<text');
    const drawing = card.svg.slice(card.svg.indexOf('<g transform'));
    const { left = 0, right = 0, top = 0, bottom = 0 } = drawnBounds(drawing) ?? {};
    expect(Math.max((right - left) / SIZE.width, (bottom - top) / SIZE.height)).toBeGreaterThan(0.8);
    const subject = boundsOfNodes(saidAt(ending, english, false).subject.nodes, card.scene);
    const box = subject ? card.place(subject) : { left, right, top, bottom };
    expect(Math.min(box.left, box.top, SIZE.width - box.right, SIZE.height - box.bottom)).toBeGreaterThan(-8);
    const share = Math.max((box.right - box.left) / SIZE.width, (box.bottom - box.top) / SIZE.height);
    expect(share).toBeGreaterThan(0.55);
  });
});
