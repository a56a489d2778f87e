// Files of earlier releases on the command line: runs with their hashes, and studies.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import MarkdownIt from 'markdown-it';
import { describe, expect, test } from 'vitest';
import { markdownItHashslot } from '../../figures/codeBlock/markdownIt.ts';
import { hashslot, tempFolder } from './testdata/program.ts';

const cwd = tempFolder();
cpSync(join(import.meta.dirname, 'testdata/released'), cwd, { recursive: true });
const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
const call = (line: string, input = '') => hashslot(line.split(' '), { cwd, input });

describe('a stored run', () => {
  test.each(['run - --json', 'run - --seed 3', 'study - --runs 1'])(
    '%s warns only of another hash',
    async (line) => {
      expect(await call(line, read('same-hash.txt'))).toMatchObject({ code: 0, err: '' });
      const other = await call(line, read('other-hash.txt'));
      expect(other.err).toMatch(/does not match its saved hash .* made under rules 2/);
      expect(other.code).toBe(0);
    },
  );

  test('names that mean nothing are pointed out', async () => {
    const run = {
      format: 'hashslot run',
      rules: 3,
      config: { master: 6 },
      seed: 1,
      timeline: [],
      at: 1,
      sed: 2,
    };
    const { code, err } = await call('run -', JSON.stringify(run));
    expect([code, err]).toEqual([
      0,
      'hashslot: standard input: unknown names are ignored: sed, config.master\n',
    ]);
  });

  test('a transcript may name its hash in its first line', async () => {
    const text = 'cluster\nrun until=1s\n';
    const hash = /"hash":"(\w+)"/.exec((await call('run - --json', text)).out)?.[1];
    expect((await call('run - --json', `# hash ${hash}\n${text}`)).err).toBe('');
    expect((await call('run - --json', `# hash ${hash}\n${text}run for=2s`)).err).toContain('does not match');
  });
});

describe('what was made under rules 4', () => {
  test.each([
    ['rules-4-handed-own.txt --lesson rules-4-own-lesson.link.txt', ',reached,1 of 2,1,'],
    ['rules-4-handed-lab.txt --lesson rules-4-lab-lesson.md', ',reached,'],
    ['rules-4-handed-lost.txt', ',reached,0 of 3,2,'],
  ])('work keeps its mark: check %s', async (words, mark) => {
    const { out } = await call(`check ${words} --names rules-4-names.txt --csv`);
    expect(out).toContain(mark);
    expect(out).not.toContain('another version of Hashslot');
  });

  test('a transcript names no rules, so it warns of the lines behind tail -f', async () => {
    const { code, err } = await call('run - --json', 'lab\n$ tail -f redis.conf\n$ ls\nrun for=1s');
    expect([code, err]).toEqual([0, expect.stringMatching(/line 3.*never ran.*line 2/)]);
  });

  test('a finished study is printed with its version', async () => {
    const { out } = await call(
      'study rules-4-study.txt --runs 3 --vary version=redis-7.0,valkey-9.1 --keep rules-4-study-keep.jsonl',
    );
    expect(out).toContain(`${read('rules-4-study-expected.txt')}\nComputed by hashslot 0.1.0, rules 4.`);
  });
});

describe('what was made under rules 5', () => {
  test('work keeps its mark and its number', async () => {
    const { out } = await call(
      'check rules-5-handed-own-puzzle.txt --lesson rules-5-own-puzzle.link.txt --json',
    );
    expect(JSON.parse(out)).toMatchObject({
      number: 12,
      verdict: { goal: 'reached', actions: 2, fingerprint: 'rz3lsb' },
    });
    expect(out).not.toContain('otherRules');
  });

  test.each(['puzzle', 'tour'])('an own %s holds', async (kind) => {
    expect(await call(`lesson rules-5-own-${kind}.md --seeds 1..1`)).toMatchObject({ code: 0 });
  });

  test('a transcript keeps its hash and its marks', async () => {
    const text = `# hash f0719ee0e2938261\n${read('rules-5-marks.txt')}`;
    expect(await call('figure - --at alone --out alone.svg', text)).toMatchObject({ code: 0, err: '' });
    expect(read('alone.svg')).toContain('Only n1 has b');
  });
});

describe('what was made under rules 6', () => {
  test.each([
    ['rules-6-handed-scaling.txt', 1],
    ['rules-6-handed-puzzle-rush.txt', 0],
    ['rules-6-handed-own.txt --lesson rules-6-own-lesson.link.txt', 0],
  ])('work keeps its mark and its number: check %s', async (words, right) => {
    const { out } = await call(`check ${words} --json`);
    expect(JSON.parse(out)).toMatchObject({
      number: 12,
      verdict: { goal: 'reached', actions: 3, remarks: [] },
    });
    expect(/"predictions":\[.*?\]/.exec(out)?.[0].match(/right/g) ?? []).toHaveLength(right);
  });

  test('an own lesson holds', async () => {
    expect(await call('lesson rules-6-own-lesson.md --seeds 1..2')).toMatchObject({ code: 0 });
  });

  test.each([
    'rules-6-shards-marks.txt',
    ...['link.txt', 'hashslot.json'].map(
      (form) => `../../../../runs/share/testdata/released/rules-6-shards-marks.${form}`,
    ),
  ])('a run keeps its marks: %s', async (name) => {
    const text = readFileSync(join(import.meta.dirname, 'testdata/released', name), 'utf8');
    expect(await call('figure - --at dead --out dead.svg', text)).toMatchObject({ code: 0, err: '' });
    expect(read('dead.svg')).toContain('부산 is gone &amp; &lt;silent&gt;');
  });

  test('a code block gets its moving picture', () => {
    const html = new MarkdownIt().use(markdownItHashslot).render(read('rules-6-figure-block.md'));
    expect(html).toMatch(/<source media="[^"]*no-preference[^>]*keyframes.*alt="spare has both keys/);
  });
});

describe('what was made under rules 7', () => {
  test('work keeps its mark and its number', async () => {
    const { out } = await call('check rules-7-handed-puzzle-stop.txt --json');
    expect(JSON.parse(out)).toMatchObject({
      number: 12,
      verdict: { goal: 'reached', actions: 2, remarks: [] },
    });
  });

  test.each(['editor-draft.md', 'editor.link.txt', 'figure.link.txt', 'figure-element.txt'])(
    'a figure keeps its run and its marks: %s',
    async (name) => {
      const { out } = await call(`run rules-7-${name} --json`);
      expect(out).toContain('"hash":"ed635805af5ef7a7"');
      expect(await call(`figure rules-7-${name} --at three --out three.svg`)).toMatchObject({ code: 0 });
      expect(read('three.svg')).toContain('키는 그대로 &amp; &lt;three masters&gt;');
    },
  );
});

describe('a mark whose name has since become a type of note', () => {
  test.each(['rules-7-mark-erased.txt', 'rules-7-mark-erased.hashslot.json'])(
    'is kept, also in a link: %s',
    async (name) => {
      const { out } = await call(`figure ${name} --at erased --out erased.svg --site https://your.site/`);
      expect(read('erased.svg')).toContain('All keys are gone');
      const link = /https:\S+#d1:[\w.-]+/.exec(out)?.[0];
      expect((await call('run -', link)).out).toContain('mark erased "All keys are gone"');
    },
  );

  test('is where a code block ends, and where a link goes', () => {
    const block = `\`\`\`hashslot id=f until=erased\n${read('rules-7-mark-erased.txt')}\`\`\``;
    const html = new MarkdownIt().use(markdownItHashslot).render(`${block}\n\n[Look](#f "go: erased")`);
    expect(html).toMatch(/alt="All keys are gone.*go="erased"/s);
  });
});

describe('what was made under rules 8', () => {
  test('work keeps its mark and its number', async () => {
    const { out } = await call('check rules-8-handed-puzzle-stop.txt --json');
    expect(JSON.parse(out)).toMatchObject({
      number: 18,
      verdict: { goal: 'reached', actions: 2, remarks: [] },
    });
    expect((await call('run rules-8-handed-puzzle-stop.txt --json')).out).toContain('"ef3302c87367274f"');
  });

  test.each(['editor-draft.md', 'editor.link.txt', 'figure.link.txt', 'figure-element.txt'])(
    'a figure keeps its run, its options and its marks: %s',
    async (name) => {
      const { out } = await call(`run rules-8-${name} --json`);
      expect(out).toContain('"end":2103142,"hash":"4e4d9ce89694aab8"');
      expect(out.match(/"type":"writeLost"/g)).toHaveLength(1);
      expect(await call(`figure rules-8-${name} --at end --out end.svg`)).toMatchObject({ code: 0, err: '' });
      const svg = read('end.svg');
      for (const text of ['내 master는 그대로 &amp; &lt;n2&gt;', 'becomes primary', '>web<', '>worker<'])
        expect(svg).toContain(text);
      expect(svg).toMatch(/width="600".*fill="#0f1318"/s);
    },
  );

  test.each(['rules-8-erase.txt', '../../../../runs/share/testdata/released/rules-8-erase.link.txt'])(
    'an erased disk stays empty: %s',
    async (name) => {
      const text = readFileSync(join(import.meta.dirname, 'testdata/released', name), 'utf8');
      const { out } = await call('run - --json', text);
      expect(out).toContain('"type":"erased"');
      expect(out).toContain('"end":4502032,"hash":"b87ddb40a663fd28"');
      expect(out).toMatch(/"GET","name".*\n.*"process":"c:shop".*"value":null/);
      expect(await call('figure - --at kept --out kept.svg', text)).toMatchObject({ code: 0, err: '' });
      expect(read('kept.svg')).toContain('dump.rdb has name');
    },
  );
});

describe('what was made under rules 9', () => {
  const shared = (name: string): string =>
    readFileSync(join(import.meta.dirname, `../../runs/share/testdata/released/rules-9-${name}`), 'utf8');

  test.each([
    { name: 'cache', end: { hash: '447b6cdd92eb384e', app: { requests: 2040, failed: 1129 } } },
    {
      name: 'orders',
      end: { hash: 'b66f6a3ea06089e8', app: { failed: 0, ordersConfirmed: 23, ordersDoubled: 2 } },
    },
    { name: 'lab-addresses', end: { hash: '45074819fc0e0e2b' } },
  ])('a transcript and its link keep their outcome: $name', async ({ name, end }) => {
    for (const text of [read(`rules-9-${name}.txt`), shared(`${name}.link.txt`)]) {
      const { out, err } = await call('run - --json', text);
      expect([JSON.parse(out.trimEnd().split('\n').at(-1) ?? ''), err]).toMatchObject([end, '']);
    }
  });

  test('a lab skips apt, and its server has no FLUSHALL', async () => {
    const { out } = await call('run rules-9-lab-addresses.txt --json');
    expect(out).toMatch(/apt: skipped[^]*unknown command 'FLUSHALL'/);
  });

  test.each([
    ['cache.link.txt', 'figure - --at down', 'Redis는 돌아왔다 &amp; &lt;the site is down&gt;'],
    ['orders.link.txt', 'figure - --at twice', '주문 &amp; &lt;placed twice&gt;'],
    ['zones.link.txt', 'figure -', 'Zone 1 is down: the sentinels cannot replace n1'],
    ['zones.hashslot.json', 'figure -', 'Zone 1 is down: the sentinels cannot replace n1'],
  ])('a figure keeps its headline: %s', async (name, line, headline) => {
    expect(await call(`${line} --out nine.svg`, shared(name))).toMatchObject({ code: 0 });
    expect(read('nine.svg')).toContain(headline);
  });
});

describe('a study of rules 3', () => {
  const STUDY = 'study study.txt --vary cluster-node-timeout=1000,2000 --threads 1';
  const MERGE = 'study --merge study-shard-1.jsonl study-shard-2.jsonl';
  const LABEL = 'Computed by hashslot 0.1.0, rules 3.';

  test.each([MERGE, `${STUDY} --runs 6 --keep study-keep.jsonl`])(
    'finished, it is printed with its version: %s',
    async (line) => {
      const before = read('study-keep.jsonl');
      expect((await call(line)).out).toContain(`${read('study-expected.txt')}\n${LABEL}`);
      expect((await call(`${line} --csv`)).err).toContain(LABEL);
      expect((await call(`${line} --json`)).out).toContain('"by":"hashslot 0.1.0, rules 3"');
      expect(read('study-keep.jsonl')).toBe(before);
    },
  );

  test('unfinished, it is kept and computed anew, and the two are never mixed', async () => {
    const old = `${read('study-keep.jsonl').split('\n').slice(0, 2).join('\n').replace('2183719', '99000000')}\n`;
    writeFileSync(join(cwd, 'half.jsonl'), old);
    const { out, err } = await call(`${STUDY} --runs 1 --keep half.jsonl`);
    expect(out).toBe((await call(`${STUDY} --runs 1`)).out);
    expect(err).toContain('kept as half.jsonl.old');
    expect(read('half.jsonl.old')).toBe(old);
    writeFileSync(join(cwd, 'both.jsonl'), old + read('half.jsonl'));
    expect((await call('study --merge both.jsonl')).err).toContain('has runs of two versions');
  });

  describe('that was made with --from, and so has another transcript', () => {
    const FROM = 'study --from from-nodes.txt --threads 1 --keep';
    const old = read('from-keep.jsonl');

    test('finished, it is printed with its version', async () => {
      const { code, out } = await call(`${FROM} from-keep.jsonl --lose cache-0 --runs 2`);
      expect([code, out]).toEqual([0, expect.stringContaining(LABEL)]);
      expect(read('from-keep.jsonl')).toBe(old);
    });

    test.each([
      ['unfinished', '--lose cache-0 --runs 3'],
      ['of-another-loss', '--lose cache-1 --runs 1'],
    ])('%s, it is kept and computed anew', async (file, words) => {
      writeFileSync(join(cwd, file), old);
      const { code, out } = await call(`${FROM} ${file} ${words}`);
      expect([code, out]).toEqual([0, expect.not.stringContaining(LABEL)]);
      expect(read(`${file}.old`)).toBe(old);
    });
  });

  test('a limit without a unit is in microseconds, with a warning', async () => {
    const bare = await call(`${MERGE} --fail outage>20`);
    expect(bare).toMatchObject({ code: 1, err: expect.stringContaining('20 microseconds') });
    const clear = await call(`${MERGE} --fail outage>20s --fail lost>20 --fail outage=0`);
    expect(clear).toMatchObject({ code: 0, err: '' });
  });
});
