// The page answers the latest action: in random walks over the menus with typed commands and drags.
import { expect, test } from 'vitest';
import { sweep } from '../../../../scripts/seeds.ts';
import { menuOffers } from '../../../../src/offers/menus/entries.ts';
import type { MenuContext } from '../../../../src/offers/menus/entries.ts';
import type { MenuTarget } from '../../../../src/story/state/targets.ts';
import { checkClaims } from '../checkClaims.ts';
import { followable } from '../../runs/keyRun.ts';
import { menuWorlds, walk } from '../../runs/menuWalk.ts';
import type { Walk } from '../../runs/menuWalk.ts';
import { replay } from '../../runs/replay.ts';
import { claimJudges } from '../index.ts';
import { textOf } from '../offers/press.ts';
import { answerJudge } from './index.ts';
import { pageWalk, waitForJob } from './pageWalk.ts';
import { rewindDifferences } from './rewind.ts';
import { typistAt } from './typing.ts';
import type { PagePress, Place } from './typing.ts';

/** The judges of the headline's claims. */
const headlineJudges = claimJudges.filter(({ name }) =>
  /^(?:cluster|slotless|growth|subject|command|action)$/.test(name),
);

function findingsOf(made: Walk<PagePress>): string[] {
  const headlines = new Map<number, string>();
  const judges = [answerJudge(made, headlines), ...headlineJudges];
  const findings = checkClaims(followable(replay(made.plan)), judges);
  return [...findings.map(({ transcript }) => transcript), ...rewindDifferences(made, headlines)];
}

/** In this walk, a server is added while a sentinel is frozen. */
const FROZEN_SENTINEL_SEED = 270_109_005;

test.each([...new Set([...sweep(24, 4), FROZEN_SENTINEL_SEED])])(
  'in a walk over the page, headline or field answers each action: seed %i',
  (seed) => {
    expect(findingsOf(pageWalk(seed))).toEqual([]);
  },
);

type Step = (context: MenuContext) => PagePress;

function typing(place: Place, ...lines: readonly string[]): Step[] {
  const type = typistAt(place);
  return lines.map((line) => (context) => type(line, context));
}

const choosing =
  (target: MenuTarget, wanted: string): Step =>
  (context) => {
    const offer = menuOffers(target, context).find(({ kind }) => kind === wanted);
    if (!offer) throw new Error(`the menu has no ${wanted}`);
    return { text: textOf(offer), actions: offer.actions, isAnnounced: true };
  };

test.each<[string, string, Step[]]>([
  [
    'a new master that takes two of my keys',
    'cluster',
    [...typing('field', 'SET name Ada', 'SET pet cat', 'SET b 1'), choosing({ kind: 'add' }, 'newMaster')],
  ],
  ['a write to a replica', 'sentinel', typing({ server: 'n2' }, 'SET foo bar')],
  [
    'a read at a dead server',
    'replication',
    typing({ server: 'n2' }, 'PING', 'GET foo').toSpliced(
      1,
      0,
      choosing({ kind: 'node', name: 'n2' }, 'kill'),
    ),
  ],
  [
    'a new server during an outage',
    'replication',
    [choosing({ kind: 'node', name: 'n1' }, 'kill'), choosing({ kind: 'add' }, 'add')],
  ],
  [
    'a new server while a disk is stalled',
    'replication',
    [choosing({ kind: 'disk', name: 'n2' }, 'stallDisk'), choosing({ kind: 'add' }, 'add')],
  ],
  ['a hot key without load', 'cluster', [choosing({ kind: 'client', name: 'w1' }, 'hotKey')]],
])('the page answers %s', (_, deployment, steps) => {
  const left = [...steps];
  const made = walk(7, {
    config: menuWorlds.find((world) => world.deployment === deployment) ?? {},
    count: steps.length,
    draw: (context) => left.shift()?.(context) ?? null,
    pause: (simulation) => waitForJob(simulation, 2),
  });
  expect(made.presses).toHaveLength(steps.length);
  expect(findingsOf(made)).toEqual([]);
});
