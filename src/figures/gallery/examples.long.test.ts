// Each figure of the gallery runs without a warning, and each headline is true at its mark.
import { describe, expect, test } from 'vitest';
import { create } from '../../engine/index.ts';
import type { Simulation } from '../../engine/index.ts';
import type { Note } from '../../engine/record.ts';
import { keySlot } from '../../engine/server/keyspace/slot.ts';
import { figureOf } from '../picture/index.ts';
import { beatsOf, startOf } from '../picture/pace.ts';
import type { Beat } from '../picture/pace.ts';
import { watch } from '../picture/watch.ts';
import { carryOut } from '../picture/work.ts';
import { catalogue as en } from '../../i18n/en/index.ts';
import { headlineAt, isMistake, parseTranscript, runTranscript } from '../../runs/transcript/index.ts';
import { exampleNames, readExample } from './examples.ts';
import type { ExampleName } from './examples.ts';
import { embedExample } from './write.ts';

function run(transcript: string) {
  const script = parseTranscript(transcript);
  if (isMistake(script)) throw new Error(script.message);
  const made: Simulation[] = [];
  const notes: Note[] = [];
  const done = runTranscript(script, {
    create: ({ config, seed }, listener) => (made[0] = create(config, seed, { listener })),
    onNote: (note) => void notes.push(note),
  });
  if (isMistake(done) || !made[0]) throw new Error(JSON.stringify(done));
  const survey = made[0].survey();
  const data = made[0].data(survey.nodes);
  return { ...survey, data, notes, text: done.text, hints: [...script.hints, ...done.hints] };
}

/** What is so at the end of a transcript. Most lists have one entry for each server. */
function factsOf(transcript: string) {
  const { nodes, sentinels, ring, cuts, totals, notes, data, clients } = run(transcript);
  const app = clients.find((client) => client.app)?.app;
  const up = nodes.filter(({ process }) => process === 'up');
  const ownerOf = (slot: number) => ring.find(({ first, last }) => first <= slot && slot <= last)?.owner;
  return {
    ...totals,
    roles: nodes.map(({ process, master }) => (process === 'up' ? (master ?? 'master') : process)),
    slots: nodes.map(({ slots }) => slots.reduce((sum, [first, last]) => sum + last - first + 1, 0)),
    counts: nodes.map(({ keys }) => keys),
    loads: nodes.map(({ load: { share } }) => (share > 0.95 ? 'full' : share > 0.45 ? 'half' : 'low')),
    hotKeys: nodes.map(({ hotKey }) => hotKey),
    movesTo: nodes.map(({ movesSlotsTo }) => movesSlotsTo),
    elections: nodes.flatMap(({ name, election }) => (election?.phase === 'waitingVotes' ? name : [])),
    watched: sentinels.map(({ follows }) => follows),
    failed: nodes.flatMap(({ name, failed }) => (failed ? name : [])),
    step: nodes[0]?.sentinelOutlook?.step,
    cutOff: cuts.flatMap(({ from }) => from),
    writers: nodes.map(({ relations }) => relations.writers),
    pages: app?.recent.failed === 0 ? 'load' : app?.recent.succeeded === 0 ? 'fail' : 'some fail',
    isDatabaseOverloaded: app?.job === 'cache' && app.database.load > 1,
    popular: data.hot?.key,
    redirects: notes.flatMap((note) =>
      note.type === 'redirected' ? `${note.process} ${note.how} ${note.to}` : [],
    ),
    replies: notes.filter(({ type }) => type === 'reply').length,
    resyncs: notes.flatMap(({ type }) => (type === 'partialResync' || type === 'fullResync' ? type : [])),
    /** Of the servers that run. */
    get keys() {
      return up.map(({ name }) => keysAt(transcript, name));
    },
    get places() {
      const slots = up.flatMap(({ name }) => keysAt(transcript, name).match(/\S+/g) ?? []).map(keySlot);
      return [...new Set(slots)].map((slot) => `${slot} ${ownerOf(slot)}`);
    },
  };
}

function keysAt(transcript: string, server: string): string {
  const reply = run(`${transcript}\nnode ${server} KEYS * show=reply`).text.split(' reply\n').at(-1);
  return (reply?.match(/(?<=\) ")[^"]+/g) ?? []).toSorted().join(' ');
}

type Facts = ReturnType<typeof factsOf>;
const thirds = [5461, 5462, 5461];

/** English headline -> what makes it true. */
const claims: Readonly<Record<ExampleName, Readonly<Record<string, Partial<Facts>>>>> = {
  'hash-slots': {
    'Three masters share 16,384 slots': { slots: thirds },
    'The hash of a key gives its slot': { keys: ['user:7', '', ''], places: ['2780 n1'] },
    'Slots spread the keys over the masters': { keys: ['user:7', 'name', 'city'] },
  },
  'hash-tags': {
    'A key has a slot': { places: ['5798 n2'] },
    'Braces keep keys together': { counts: [2, 1, 0], places: ['2780 n1', '5798 n2'] },
  },
  moved: {
    'The wrong server names the right one': { redirects: ['n2 MOVED n3'], keys: ['', '', 'city'] },
    'After MOVED, the client knows the way': { replies: 2, redirects: ['n2 MOVED n3'] },
  },
  ask: {
    'Two keys share slot 2780': { counts: [2, 0, 0], places: ['2780 n1'] },
    'The slot moves to n2, key by key': { counts: [1, 1, 0], movesTo: ['n2', null, null] },
    'For a key that has left, n1 answers ASK': {
      redirects: ['n1 ASK n2'],
      keys: ['{user:7}:city', '{user:7}:cart', ''],
    },
  },
  resharding: {
    'Three masters have all the slots': { slots: thirds },
    'n4 is new, and empty until it gets slots': { slots: [...thirds, 0], counts: [198, 203, 199, 0] },
    'Each master hands some slots to n4': {
      slots: [4096, 4096, 4096, 4096],
      counts: [149, 152, 149, 150],
    },
  },
  'hot-key': {
    'Many keys spread the load': { loads: ['half', 'half', 'half'] },
    'One key becomes popular': { popular: 'user:1' },
    'One hot key overloads its master': { loads: ['low', 'full', 'low'], hotKeys: [null, 'user:1', null] },
  },
  'cold-cache': {
    'The cache spares the database': { pages: 'load', isDatabaseOverloaded: false },
    'Redis dies, and the database is overloaded': { roles: ['dead'], isDatabaseOverloaded: true },
    'Redis is back, and the site stays down': { roles: ['master'], counts: [0], pages: 'fail' },
  },
  failover: {
    'Each master has a replica': { roles: ['master', 'master', 'master', 'm1', 'm2', 'm3'] },
    'A master dies': { roles: ['dead', 'master', 'master', 'm1', 'm2', 'm3'] },
    'Its replica asks the masters for votes': { elections: ['r1'] },
    'The replica takes over': {
      roles: ['dead', 'master', 'master', 'master', 'm2', 'm3'],
      slots: [0, 5462, 5461, 5461, 0, 0],
    },
  },
  replication: {
    'The master says OK without waiting': { writesAcknowledged: 1, keys: ['a', '', ''] },
    'Replicas get each write a little later': { keys: ['a b c', 'a b', 'a'] },
  },
  'lost-write': {
    'The master copies each write': { keys: ['a b', 'a b'] },
    'The master says OK, but only it has c': { writesAcknowledged: 3, keys: ['a b c', 'a b'] },
    'The master dies, and c is lost': { roles: ['dead', 'master'], keys: ['a b'], writesLost: 1 },
  },
  resync: {
    'Partial resync: only what was missed': {
      resyncs: ['partialResync'],
      keys: ['a b c d e f g h i j', 'a b c d e f g h i j'],
    },
    'The gap is longer than the backlog': {
      keys: ['a b c d e f g h i j k l m n o p q r s t u v w x', 'a b c d e f g h i j k l'],
    },
    'Full resync: a copy of everything': {
      resyncs: ['partialResync', 'fullResync'],
      keys: [
        'a b c d e f g h i j k l m n o p q r s t u v w x y',
        'a b c d e f g h i j k l m n o p q r s t u v w x y',
      ],
    },
  },
  sentinel: {
    'Three sentinels watch the master': { roles: ['master', 'n1', 'n1'], watched: ['n1', 'n1', 'n1'] },
    'The master dies': { roles: ['dead', 'n1', 'n1'] },
    'The sentinels agree, and elect a leader': { failed: ['n1'], step: 'election' },
    'The leader promotes a replica': { roles: ['dead', 'n1', 'n1'], step: 'promotion' },
    'The replica is the new master': { roles: ['dead', 'master', 'n1'] },
  },
  'split-brain': {
    'One master takes all writes': { roles: ['master', 'n1'], writers: ['all', 'none'] },
    'The master is cut off, with a client': { cutOff: ['n1', 'w1'] },
    'Two masters take different writes': { writers: ['some', 'some'], keys: ['a b c d e f', 'a b x y'] },
  },
};

const withoutWords = (transcript: string): string => transcript.replaceAll(/^(#|mark \S+) .*/gm, '$1');

describe.for(exampleNames)('%s', (name) => {
  const english = readExample(name, 'en');
  const korean = readExample(name, 'ko');
  const lines = english.transcript.trimEnd().split('\n');
  const marks = lines.flatMap((line, index) => {
    const [, headline] = /^mark \S+ "(.*)"$/.exec(line) ?? [];
    return headline ? { headline, index } : [];
  });

  test('is the same in Korean, but for its words', () => {
    expect([korean.info, withoutWords(korean.transcript)]).toEqual([
      english.info,
      withoutWords(english.transcript),
    ]);
    const texts = [korean.title, korean.summary, ...(korean.transcript.match(/^(?:#|mark) .*/gm) ?? [])];
    expect(texts.filter((text) => !/[가-힣]/.test(text))).toEqual([]);
  });

  test('is short, lets time pass after each mark, and has no warning', () => {
    expect(lines.length).toBeLessThanOrEqual(16);
    expect(english.info).toMatch(/^view=\w+ bare(?: width=\d+| follow=".*")?$/);
    expect(marks.filter(({ index }) => !lines[index + 1]?.startsWith('run '))).toEqual([]);
    expect([english, korean].flatMap(({ transcript }) => run(transcript).hints)).toEqual([]);
  });

  test('plays within 30 s, and each headline can be read', () => {
    const figure = embedExample(english, 'en').run;
    const span = { from: startOf(figure, figure.at), until: figure.at, marks: figure.marks };
    const beats = carryOut(beatsOf(watch(figure, null), span)) ?? [];
    const length = (some: readonly Beat[]): number => some.reduce((sum, { ms }) => sum + ms, 0);
    expect(length(beats)).toBeLessThan(30_000);
    for (const { headline } of marks)
      expect(
        length(beats.filter(({ at }) => headlineAt(figure.marks, at) === headline)),
        headline,
      ).toBeGreaterThan(1000);
  });

  test('has a claim for each headline', () => {
    expect(marks.map(({ headline }) => headline)).toEqual(Object.keys(claims[name]));
  });

  test.for(marks)('$headline', ({ headline, index }) => {
    const facts = factsOf(lines.slice(0, index).join('\n'));
    const claim = claims[name][headline] ?? {};
    const asked = Object.keys(claim).map((fact) => [fact, facts[fact as keyof Facts]]);
    expect(Object.fromEntries(asked)).toEqual(claim);
  });
});

test.for([
  ['partial', /caught up: only \d writes were sent/],
  ['gap', /the gap reaches beyond the backlog/],
  ['full', /full copy/],
] as const)(
  'at the mark %s of the resync, the note at the replica agrees with the headline',
  ([mark, note]) => {
    const figure = embedExample(readExample('resync', 'en'), 'en').run;
    const at = figure.marks.find(({ name }) => name === mark)?.at;
    const { svg } = figureOf(figure, { words: en, view: 'flow', bare: true, width: 760, at });
    // A caption may have two lines. The headline is centred, and so left out.
    const lines = [...svg.matchAll(/text-anchor="start"[^>]*>([^<]*)/g)].map(([, text]) => text);
    expect(lines.join(' ')).toMatch(note);
  },
);

test('the failover of Sentinel ends when every sentinel is back to watching', () => {
  const figure = embedExample(readExample('sentinel', 'en'), 'en').run;
  const { svg } = figureOf(figure, { words: en, view: 'ring', bare: true, width: 760 });
  expect(svg.match(/>watches n2</g)).toHaveLength(3);
});
