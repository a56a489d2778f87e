// Every finding has words in both languages, whatever its names and numbers.
import { expect, test } from 'vitest';
import type { Finding, FindingData, FindingType, Severity } from '../analysis/topology/findings';
import type { Range } from '../analysis/topology/topology';
import { findings as english } from './en/findings';
import { findingText } from './findings';
import { findings as korean } from './ko/findings';
import { wrongIn } from './testdata/wrong';

const slots: readonly Range[] = [[93, 93]];
const many: readonly Range[] = [
  [0, 99],
  [200, 300],
  [400, 400],
  [500, 600],
  [700, 800],
];
const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
const shard = (n: number) => ({ master: `n${n}`, replicas: [`n${n + 3}`], zone: 'a' });

/** For each type all that its text tells apart. */
const samples: { readonly [Type in FindingType]: readonly FindingData[Type][] } = {
  failedMaster: [
    { master: 'n1', slots, replicas: [], why: 'noReplica' },
    { master: 'n1', slots: many, replicas: ['n4'], why: 'noMajority' },
    { master: 'n1', slots, replicas: ['n4'], why: 'forbidden' },
    { master: 'n1', slots, replicas: ['n4'], why: 'soon' },
  ],
  lostAddress: [
    { master: 'n1', slots, replicas: [] },
    { master: 'n1', slots: many, replicas: ['n4'] },
  ],
  unownedSlots: [
    { slots, unreachable: [] },
    { slots: many, unreachable: ['n1'] },
  ],
  twoOwners: [
    { slots, masters: ['n1', 'n2'], loser: 'n2' },
    { slots: many, masters: ['n1', 'n2'], loser: null },
  ],
  openSlots: [
    { slots, from: 'n1', to: 'n2', gone: false, unreachable: [] },
    { slots: many, from: 'n1', to: 'n2', gone: true, unreachable: ['n3'] },
  ],
  masterDown: [
    { master: 'n1', replicas: [] },
    { master: 'n1', replicas: ['n2'] },
  ],
  twoMasters: [
    { masters: ['n1', 'n2'], alone: ['n2'] },
    { masters: ['n1', 'n2'], alone: ['n1', 'n2'] },
  ],
  fewMasters: [{ masters: ['n1'] }, { masters: ['n1', 'n2'] }],
  noReplica: [
    { masters: ['n1'], down: [], left: ['n1'] },
    { masters: five, down: ['n6'], left: ['n1'] },
  ],
  unfitReplica: [
    { replica: 'n4', master: null, why: 'noMaster' },
    { replica: 'n4', master: 'n1', why: 'noSlots' },
    { replica: 'n4', master: 'n1', why: 'ofReplica' },
    { replica: 'n4', master: 'n1', why: 'noData' },
  ],
  sameZone: [{ shards: [shard(1)] }, { shards: [shard(1), shard(2)] }],
  zoneMajority: [
    { zone: 'a', masters: ['n1', 'n2'], left: 1, needed: 2 },
    { zone: 'a', masters: five, left: 0, needed: 3 },
  ],
  suspected: [{ servers: ['n1'] }, { servers: five }],
  replicaDown: [{ replicas: ['n4'] }, { replicas: five }],
  handshake: [{ servers: ['n7'] }, { servers: five }],
  leftover: [{ servers: ['n7'] }, { servers: five }],
  emptyMaster: [
    { master: 'n4', runs: true },
    { master: 'n4', runs: false },
  ],
  fewerThanMinReplicas: [
    { masters: ['n1'], needed: 2, running: 1 },
    { masters: five, needed: 1, running: 0 },
  ],
  noSpareReplica: [
    { masters: ['n1'], needed: 2 },
    { masters: five, needed: 1 },
  ],
  noPersistence: [{}],
  noFailover: [{}],
  nodeTimeout: [{ ms: 500 }],
  validityFactor: [
    { factor: 0, ageMs: null },
    { factor: 1, ageMs: 25_000 },
  ],
  fullCoverage: [{}],
  readsWhenDown: [{}],
  quorum: [
    { quorum: 4, sentinels: 3, never: true },
    { quorum: 3, sentinels: 3, never: false },
  ],
  fewSentinels: [{ sentinels: 1 }, { sentinels: 2 }],
  evenSentinels: [{ sentinels: 4 }],
  sentinelsTogether: [
    { zone: null, master: 'n1', together: 2, sentinels: 3 },
    { zone: 'a', master: null, together: 2, sentinels: 3 },
  ],
  sentinelDown: [{ sentinels: ['10.0.0.1:26379'] }, { sentinels: five }],
  downAfter: [{ ms: 300 }],
};

const severity: Severity = 'risk';
const mends = [[], [{ on: 'n4', argv: ['CLUSTER', 'FAILOVER'] }]];
const all = Object.entries(samples).flatMap(([type, data]) =>
  data.flatMap((one) => mends.map((mend) => ({ type, severity, mend, ...one }) as Finding)),
);

test.each([
  ['en', english],
  ['ko', korean],
] as const)('every finding has words in %s', (language, texts) => {
  const wrong = all.flatMap((finding) => {
    const { title, cost, rule, todo } = findingText(texts, finding);
    const sentences = [cost, rule, todo].filter((text) => !text.endsWith('.'));
    const words = [title, cost, rule, todo].flatMap((text) => wrongIn(text, language));
    return [...sentences, ...words].map((what) => `${finding.type}: ${what}`);
  });
  expect(wrong).toEqual([]);
});
