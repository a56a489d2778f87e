import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isVersion, versions } from '../../engine/versions/index.ts';
import type { Config } from '../../engine/config.ts';
import { isConfigError, MAX_SEED, parseConfig } from '../../engine/config.ts';
import { otherWorld, pairs } from '../scenarios/compared.ts';
import {
  comparables,
  firstPresets,
  presetNamed,
  presetNames,
  presets,
  runsOn,
} from '../scenarios/presets.ts';
import { controlSets, parseQuery, printQuery, themes } from '../urls/query.ts';
import { iframeCode, playerCode } from '../urls/snippet.ts';
import { languageCodes } from '../languages.ts';

describe('presets', () => {
  test('each have a configuration that the engine accepts', () => {
    for (const { config } of presets) expect(isConfigError(parseConfig(config))).toBe(false);
  });
  test('have timelines in order', () => {
    for (const { timeline } of presets) {
      expect(timeline.map(({ at }) => at)).toEqual(timeline.map(({ at }) => at).toSorted((a, b) => a - b));
    }
  });
  test('are found by name', () => {
    expect(presetNamed('smallest')?.config.replicas).toBe(0);
    expect(presetNamed('constructor')).toBeNull();
  });
});

describe('worlds that are compared', () => {
  test.each(Object.entries(pairs))(
    'the pair %s has the same seed, clients, network and patience on both sides, and the same disks unless it compares them',
    (_, [name, choice]) => {
      const preset = presetNamed(name);
      if (!preset) throw new Error(name);
      const other = otherWorld(choice, { ...preset, preset: name });
      expect(other?.seed).toBe(preset.seed);
      const groundOf = (config: Readonly<Record<string, unknown>>) => {
        const all = parseConfig(config) as Config;
        const { rate, keys, reads, distribution, latency, zones } = all;
        const { save, appendonly } = all.parameters;
        return { rate, keys, reads, distribution, latency, zones, save, appendonly };
      };
      const { save, appendonly } = presetNamed(choice)?.config.parameters ?? {};
      const compared = {
        ...(save !== undefined && { save }),
        ...(appendonly !== undefined && { appendonly }),
      };
      expect(groundOf(other?.config ?? {})).toEqual({ ...groundOf(preset.config), ...compared });
    },
  );
  test('a world of one’s own hands all on to the other but what is compared', () => {
    const own = {
      deployment: 'sentinel',
      masters: 1,
      replicas: 4,
      rate: 55,
      distribution: 'hot',
      'read-from': 'any',
      zones: 3,
      latency: 5000,
      duplicate: 0.1,
      'down-after-milliseconds': 1500,
      parameters: { appendonly: 'yes', 'min-replicas-to-write': '1' },
    } as unknown as Partial<Config>;
    const world = { config: own, seed: 11, preset: null, timeline: [], from: 0 };
    const { config, seed } = otherWorld('three-masters', world) ?? {};
    expect(seed).toBe(11);
    expect(config).toMatchObject({
      masters: 3,
      replicas: 1,
      rate: 55,
      distribution: 'hot',
      'read-from': 'any',
      zones: 3,
      latency: 5000,
      duplicate: 0.1,
      'cluster-node-timeout': 1500, // the same patience, by its own word
    });
    expect(config?.parameters).toEqual({ appendonly: 'yes' });
    expect(isConfigError(parseConfig(config ?? {}))).toBe(false);
  });
  test('both worlds get the rush of a scenario about load', () => {
    const preset = presetNamed('too-busy') ?? expect.unreachable();
    expect(otherWorld('three-masters', { ...preset, preset: 'too-busy' })).toMatchObject({
      config: { rate: 60, connections: 4 },
      timeline: [{ action: { type: 'workload', rate: 140 } }],
    });
  });

  test('what a preset is about stays its own', () => {
    const alone = presetNamed('alone');
    if (!alone) throw new Error('no alone');
    const { config } = otherWorld('alone-aof', { ...alone, preset: 'alone' }) ?? {};
    expect(config?.parameters).toEqual({ save: '', appendonly: 'yes' });
  });
  test('the guarded one differs in its redis.conf alone', () => {
    const preset = presetNamed('partition');
    if (!preset) throw new Error('no partition');
    const { config, ...rest } = otherWorld('guarded', { ...preset, preset: 'partition' }) ?? {};
    expect({ ...config, parameters: undefined }).toEqual({ ...preset.config, parameters: undefined });
    expect(config?.parameters).toMatchObject({ 'min-replicas-to-write': '1' });
    expect(rest).toMatchObject({ timeline: preset.timeline, from: preset.from });
  });
});

describe('the query', () => {
  test('is read by name', () => {
    expect(
      parseQuery(
        '?scenario=partition&deployment=sentinel&compare=guarded&seed=7&speed=1/50&theme=dark&lang=ko&autoplay=no&t=12.5s',
      ),
    ).toEqual({
      scenario: 'partition',
      deployment: 'sentinel',
      compare: 'guarded',
      beat: false,
      design: false,
      version: null,
      seed: 7,
      speed: 0.02,
      theme: 'dark',
      lang: 'ko',
      terms: null,
      autoplay: false,
      t: 12_500_000,
      present: null,
      until: null,
      loop: null,
      view: null,
      controls: null,
      actions: null,
      selected: null,
      follow: null,
      field: null,
      traffic: null,
      only: null,
      headline: null,
      bare: null,
      mesh: null,
      from: null,
      width: null,
      lesson: null,
      preload: null,
      'key-names': null,
      step: null,
      moves: null,
      problems: [],
    });
  });
  test('says what the author of a figure wants', () => {
    const given = parseQuery('?until=clusterDown&controls=play&actions=kill+n1;restart+n1;&selected=N4');
    expect(given).toMatchObject({
      until: 'clusterDown',
      controls: 'play',
      actions: ['kill n1', 'restart n1'],
      selected: 'n4',
      problems: [],
    });
    expect(parseQuery('?until=+odown').until).toBe('+odown');
    expect(parseQuery('?until=8s&actions=')).toMatchObject({ until: 8_000_000, actions: [] });
  });
  test.for([')', '.', '),', '**', '”', '。'])('survives %s at its end, as mail and chats add it', (mark) => {
    expect(parseQuery(`?seed=3&scenario=zones${mark}`)).toMatchObject({ scenario: 'zones', problems: [] });
    expect(parseQuery(`?scenario=zones&seed=3${mark}`)).toMatchObject({ seed: 3, problems: [] });
  });

  test('is read as people write it', () => {
    const written = '?scenario=Three_Masters&seed=3,000&speed=0.5x&theme=Dark&lang=ko-KR&autoplay=OFF&t=8S';
    expect(parseQuery(written)).toMatchObject({
      scenario: 'three-masters',
      seed: 3000,
      speed: 0.5,
      theme: 'dark',
      lang: 'ko',
      autoplay: false,
      t: 8_000_000,
      problems: [],
    });
  });
  test('ignores what it does not know', () => {
    expect(parseQuery('?utm_source=x&debug').problems).toEqual([]);
  });
  test.each([
    ['scenario=none', 'scenario'],
    ['scenario=toString', 'scenario'],
    ['deployment=raft', 'deployment'],
    ['seed=-1', 'seed'],
    ['seed=4294967296', 'seed'],
    ['seed=', 'seed'],
    ['speed=0', 'speed'],
    ['speed=1/0', 'speed'],
    ['speed=200', 'speed'],
    ['theme=pink', 'theme'],
    ['lang=xx', 'lang'],
    ['compare=nothing', 'compare'],
    ['autoplay=maybe', 'autoplay'],
    ['t=12.5', 't'],
    ['t=61m', 't'],
    ['until=8', 'until'],
    ['until=promted', 'until'],
    ['controls=some', 'controls'],
    ['selected=everybody', 'selected'],
  ])('takes %s as not given and says so', (search, field) => {
    const query = parseQuery(search);
    expect(query.problems).toMatchObject([{ field }]);
    expect(query[field as keyof typeof query]).toBeNull();
  });
  test('is printed as it is read', async () => {
    const query = fc.record({
      scenario: fc.option(fc.constantFrom(...presetNames)),
      deployment: fc.option(fc.constantFrom(...(Object.keys(firstPresets) as (keyof typeof firstPresets)[]))),
      compare: fc.option(fc.constantFrom(...comparables)),
      version: fc.option(fc.constantFrom(...versions)),
      seed: fc.option(fc.integer({ min: 0, max: MAX_SEED })),
      speed: fc.option(fc.constantFrom(0.001, 0.02, 0.5, 1, 2.5, 100)),
      theme: fc.option(fc.constantFrom(...themes)),
      lang: fc.option(fc.constantFrom(...languageCodes)),
      terms: fc.option(fc.constantFrom('master', 'primary')),
      autoplay: fc.option(fc.boolean()),
      t: fc.option(fc.integer({ min: 0, max: 3_600_000_000 })),
      present: fc.option(fc.boolean()),
      until: fc.option(fc.constantFrom(8_000_000, 'promoted', 'clusterDown', '+switch-master')),
      loop: fc.option(fc.boolean()),
      view: fc.option(fc.constantFrom('ring', 'flow', 'sequence', 'terminal', 'key' as const)),
      controls: fc.option(fc.constantFrom(...controlSets)),
      actions: fc.option(fc.constantFrom([], ['kill n1'], ['cut n1 | n2 n3', 'client c1 SET Foo Bar'])),
      selected: fc.option(fc.constantFrom('n1', 's2')),
      follow: fc.option(fc.string()),
      field: fc.option(fc.boolean()),
      traffic: fc.option(fc.boolean()),
      lesson: fc.option(fc.constantFrom('lost', 'my-own')),
      preload: fc.option(fc.integer({ min: 0, max: 100_000 })),
      'key-names': fc.option(fc.constantFrom('app', 'background')),
      step: fc.option(fc.integer({ min: 1, max: 999 })),
      moves: fc.option(fc.array(fc.nat(98), { minLength: 1, maxLength: 5 })),
      only: fc.option(fc.constant(['n2', 'n5'])),
      headline: fc.option(fc.constantFrom('none', 'A & <b> 끝')),
      mesh: fc.option(fc.boolean()),
      bare: fc.option(fc.boolean()),
      from: fc.option(fc.nat(60_000_000)),
      width: fc.option(fc.integer({ min: 320, max: 1600 })),
    });
    await fc.assert(
      fc.property(query, (given) => {
        const preset = presetNamed(given.scenario ?? '');
        // A version on which the scenario does not run gets a notice.
        fc.pre([given.version, given.compare].every((one) => !isVersion(one) || runsOn(preset, one)));
        expect(parseQuery(printQuery(given))).toEqual({
          ...given,
          t: given.t ?? given.from,
          beat: false,
          design: false,
          problems: [],
        });
      }),
    );
  });

  test('does not complain of a `from` or `width` that a site has added', () => {
    expect(parseQuery('from=feed&width=100%25')).toEqual(parseQuery(''));
  });
});

describe('the code for another page', () => {
  const options = {
    page: 'https://example.org/hashslot/index.html?seed=1#x',
    query: { scenario: 'partition', seed: 7, speed: 0.02, autoplay: false, t: 8_000_000 },
    title: 'A "partition" <b>',
  } as const;

  test('is a frame that stands beside the page, with attributes that HTML, Markdown and MDX take', () => {
    expect(iframeCode(options)).toBe(
      '<iframe src="https://example.org/hashslot/embed.htm?scenario=partition&amp;seed=7&amp;speed=1/50&amp;autoplay=no&amp;t=8s" ' +
        'title="A &quot;partition&quot; &lt;b&gt;" width="100%" height="640" STYLE="height: 640px" ' +
        'frameborder="0" loading="lazy" allow="fullscreen"></iframe>',
    );
  });

  test('or an element with the same names, and a picture inside', () => {
    const picture = { file: 'a.svg', alt: 'n4 takes over' };
    expect(playerCode({ ...options, link: 'd1:abc', picture })).toBe(
      [
        '<script async src="https://example.org/hashslot/hashslot.js"></script>',
        '<hashslot-player scenario="partition" seed="7" speed="1/50" autoplay="no" t="8s" title="A &quot;partition&quot; &lt;b&gt;" run="d1:abc">',
        '  <img src="./a.svg" alt="n4 takes over" width="100%" />',
        '</hashslot-player>',
      ].join('\n'),
    );
  });
});
