// The story as a reader finds it: chapters in reading order, from runs of the engine.
import { describe, expect, test } from 'vitest';
import { catalogue as english } from '../../i18n/en/index.ts';
import { catalogue as korean } from '../../i18n/ko/index.ts';
import { presetNames } from '../../runs/scenarios/presets.ts';
import type { Note } from '../state/run.ts';
import { heal, kill, operate, playPreset, restart, say } from '../testdata/playPreset.ts';
import type { PresetSnapshot } from '../testdata/playPreset.ts';
import { chapterText } from './text.ts';
import { chaptersOf, storyOf } from './index.ts';
import { forecastSteps } from './forecast.ts';
import { isIdleHeal } from './gather.ts';

const chaptersIn = ({ notes, run }: PresetSnapshot) => chaptersOf(notes, run);
const titles = (played: PresetSnapshot, texts = english): string[] =>
  chaptersIn(played).map((chapter) => chapterText(chapter, texts).title);

function coming(played: PresetSnapshot): string[] {
  const { ahead, never } = forecastSteps(chaptersIn(played), played);
  return [
    ...ahead.map((step) => english.chapters.ahead[step]),
    ...(never ? [english.chapters.never[never.why](never).title] : []),
  ];
}

test.each(['CLUSTER REPLICATE', 'CLUSTER SETSLOT 12345 IMPORTING'])(
  'a title shortens the id in %s',
  (words) => {
    const argv = [...words.split(' '), '0123456789abcdef'.repeat(3).slice(0, 40)];
    const played = playPreset('three-masters', [[2, { type: 'command', id: 'n4', argv }]], 3);
    expect(titles(played)).toContain(`You sent ${words} 01234567… to n4`);
    expect(titles(played, korean)).toContain(`n4에 보낸 명령: ${words} 01234567…`);
  },
);

test('the answer to MULTI, which the client gives itself, names no node', () => {
  const played = playPreset('three-masters', [[2, say('c1', 'MULTI')]], 3);
  expect(chaptersIn(played).map((chapter) => chapterText(chapter, english).line)).toContain('Answer: OK');
});

test('the keys of a cache are no loss of data', () => {
  const played = playPreset(
    'cache',
    [
      [4, kill('n1')],
      [6, restart('n1')],
    ],
    8,
  );
  const typesWith = (app: 'cache' | 'none') =>
    storyOf({ ...played, run: { config: { ...played.run.config, app }, preset: 'cache' } }, 0).map(
      ({ summary }) => summary.type,
    );
  expect(typesWith('none')).toContain('keysLost');
  expect(typesWith('cache')).not.toContain('keysLost');
});

describe('a failover by vote', () => {
  const killed = [2, kill('n1')] as const;

  test('from the kill to the return of the old master', () => {
    expect(titles(playPreset('three-masters', [killed, [14, restart('n1')]], 20))).toEqual([
      'n2 answers: moved to n3',
      'You killed n1',
      'n2 and n3 suspect n1',
      'The masters agree: n1 has failed',
      'n4 asks for votes',
      'n4 becomes master',
      'Clients follow',
      'You brought back n1',
      'n1 has 318 keys again',
      'n1 learns that it was replaced',
      'n1 has copied everything from n4',
    ]);
  });

  test('in Korean, with the particles of each name', () => {
    expect(titles(playPreset('three-masters', [killed], 12), korean)).toEqual([
      'n2가 MOVED로 n3을 알려 줍니다',
      'n1을 강제 종료했습니다',
      'n2, n3이 n1 장애를 의심합니다',
      'n1 장애가 확정됐습니다',
      'n4가 투표를 요청합니다',
      'n4가 새 마스터가 됐습니다',
      '클라이언트가 새 마스터로 이동합니다',
    ]);
  });

  test('says at each moment what is still to come', () => {
    expect(coming(playPreset('three-masters', [], 1))).toEqual([
      'You kill a master',
      'Others suspect it',
      'A majority of masters agrees',
      'They elect its replica',
      'Clients follow',
    ]);
    expect(coming(playPreset('three-masters', [killed], 8))).toEqual([
      'A majority of masters agrees',
      'They elect its replica',
      'The replica becomes master',
      'Clients follow',
    ]);
    expect(coming(playPreset('three-masters', [killed], 12))).toEqual([]);
  });

  test('that cannot happen says why', () => {
    expect(coming(playPreset('three-masters', [killed, [2.5, kill('n2')]], 12))).toEqual([
      'No majority: no replica can be elected',
    ]);
    expect(coming(playPreset('smallest', [killed], 12))).toEqual(['No replica can take over']);
  });
});

test('a partition: one side stops, the other goes on, and the healing costs the writes of the first', () => {
  expect(titles(playPreset('partition', [[20, heal]], 28))).toEqual([
    'n1 is cut off from the other 5',
    'n2 and n3 suspect n1',
    'n1 saw no majority of working masters',
    'The masters agree: n1 has failed',
    'n4 asks for votes',
    'n4 becomes master',
    'Clients follow',
    'You healed the network',
    'Others no longer count n1 as failed',
    'n1 learns that it was replaced',
    'n1 has copied everything from n4',
    'Acknowledged writes are lost',
  ]);
});

test('a failover by sentinels', () => {
  expect(
    titles(
      playPreset(
        'sentinel',
        [
          [2, kill('n1')],
          [16, restart('n1')],
        ],
        30,
      ),
    ),
  ).toEqual([
    'You killed n1',
    's1, s2 and s3 get no answer from n1',
    'The sentinels agree: n1 is down',
    's1 asks to lead the failover',
    's1 makes n3 the master',
    'The sentinels name n3 as the master',
    'Clients follow',
    'You brought back n1',
    'n1 has 1,000 keys again',
    'Others no longer count n1 as down',
    'A sentinel makes n1 a replica of n3',
  ]);
});

test('a split brain: replicas on the other side of the cut can take over', () => {
  expect(coming(playPreset('split-brain', [], 5))).toEqual([
    'Sentinels notice',
    'A quorum agrees',
    'A sentinel leads the failover',
    'It promotes the best replica',
    'It announces the new master',
  ]);
});

test('a world without replicas promises no election; one about its replica asks to kill that', () => {
  expect(coming(playPreset('smallest', [], 2))).toEqual([
    'You kill a master',
    'Others suspect it',
    'A majority of masters agrees',
  ]);
  expect(coming(playPreset('min-replicas', [], 2))).toEqual(['You kill a replica']);
});

test('too few sentinels: the story says so before the wait is over', () => {
  const played = playPreset('too-few-sentinels', [[4, kill('n1')]], 6);
  expect(titles(played)).toEqual(['s2 is killed', 'You killed n1']);
  expect(coming(played)).toEqual(['A sentinel notices', 'Too few sentinels: none of them can lead']);
});

test('a replica that is promoted by hand', () => {
  const told = titles(
    playPreset(
      'replicas',
      [
        [2, kill('n1')],
        [3, say('n2', 'REPLICAOF NO ONE')],
      ],
      8,
    ),
  );
  expect(told).toEqual(['You killed n1', 'You sent REPLICAOF NO ONE to n2', 'n2 becomes master']);
});

test('a server alone comes back with what its disk has kept', () => {
  expect(
    titles(
      playPreset(
        'alone-rdb',
        [
          [9, kill('n1')],
          [10, restart('n1')],
        ],
        13,
      ),
    ),
  ).toEqual([
    'You killed n1',
    'Acknowledged writes are lost',
    'You brought back n1',
    'n1 has 1,000 keys again',
  ]);
});

test('slots that move, a failover on command, a node that joins, a node that becomes another', () => {
  const moved = playPreset(
    'three-masters',
    [[2, operate('reshard n1 --cluster-from n1 --cluster-to n2 --cluster-slots 20 --cluster-yes')]],
    6,
  );
  expect(titles(moved)).toContain('Slots have moved from n1 to n2');
  const ordered = playPreset('three-masters', [[2, say('n4', 'CLUSTER FAILOVER')]], 6);
  expect(titles(ordered)).toContain('n4 is told to take over from n1');
  const joined = playPreset(
    'three-masters',
    [
      [2, { type: 'add' }],
      [3, operate('add-node n7 n1')],
    ],
    8,
  );
  expect(titles(joined)).toContain('n7 joins the cluster');
  const reset = playPreset('three-masters', [[2, say('n4', 'CLUSTER RESET HARD')]], 4);
  expect(titles(reset)).toContain('n4 starts over as a new node');
});

/** Notes that must be in a chapter. */
const turningPoints: ReadonlySet<Note['type']> = new Set<Note['type']>([
  'killed',
  'restarted',
  'cut',
  'healed',
  'electionStarted',
  'electionRefused',
  'promoted',
  'demoted',
  'becameMaster',
  '+odown',
  '+elected-leader',
  '+switch-master',
  'fullResync',
  'writeLost',
  'staleRead',
  'appFailing',
  'databaseOverloaded',
  'ordersLost',
]);

describe.each(presetNames)('%s, its master killed and brought back', (name) => {
  const played = playPreset(
    name,
    [
      [6, kill('n1')],
      [26, restart('n1')],
      [30, heal],
    ],
    42,
  );
  const story = chaptersIn(played);

  test('each chapter names its notes, and each turning point has its chapter', () => {
    expect(story.every(({ notes }) => notes.length > 0)).toBe(true);
    const told = new Set(story.flatMap(({ notes }) => notes.map(({ n }) => n)));
    const missing = played.notes.filter(({ type, n }) => turningPoints.has(type) && !told.has(n));
    // A job's lost writes are entries of a cache, or are told as lost orders.
    const hasJob = played.notes.some(({ type }) => type === 'appFailing');
    expect(missing.filter((note) => !isIdleHeal(note) && !(hasJob && note.type === 'writeLost'))).toEqual([]);
  });

  test.each([
    ['English', english],
    ['Korean', korean],
  ])('reads as sentences in %s', (_, texts) => {
    for (const chapter of story) {
      const { title, line } = chapterText(chapter, texts);
      expect(title).not.toBe('');
      expect(`${title} ${line}`).not.toMatch(/undefined|null|NaN|\b1 \w+s\b(?! ago)/);
    }
  });
});

test('a client gives up after the redirect that sent it to a dead master', () => {
  const played = playPreset(
    'three-masters',
    [
      [2, kill('n2')],
      [2.1, say('c1', 'GET name')],
    ],
    5,
  );
  const told = chaptersIn(played).map((chapter) => chapterText(chapter, english));
  const [sent, ...rest] = told.slice(told.findIndex(({ title }) => title === 'You sent GET name'));
  expect(sent?.line).toBe('The key belongs to slot 5798.');
  expect(rest.map(({ title }) => title)).toEqual([
    expect.stringMatching(/answers: moved to n2$/),
    'The client gives up',
  ]);
  expect(rest.at(-1)?.line).toBe('It was redirected to n2, which did not answer.');
});

test('the commands of a scenario are not called the reader’s', () => {
  const told = titles(playPreset('upgrade', [], 6));
  expect(told).toEqual(
    expect.arrayContaining(['An operator sent CLUSTER FAILOVER to n4', 'n4 becomes master']),
  );
  expect(
    [
      ...told,
      ...titles(playPreset('atomic-migration', [], 7)),
      ...titles(playPreset('reshard', [], 7)),
    ].join(),
  ).not.toContain('You');
});
