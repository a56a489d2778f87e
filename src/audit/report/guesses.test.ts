// The comment at the top of compose.yaml says what the pasted texts did not give.
import { expect, test } from 'vitest';
import { modelOf } from '../verdict/index.ts';
import type { Model } from '../verdict/index.ts';
import { aliasesOf } from '../../runs/privacy/aliases.ts';
import { sampleNamed, samples, secretsIn } from '../testdata/private.ts';
import { read, watchedMaster } from '../testdata/reading.ts';
import { catalogue } from '../../i18n/en/index.ts';
import { catalogue as korean } from '../../i18n/ko/index.ts';
import { composeOf } from '../../export/compose/index.ts';
import { deploymentAtStart } from '../../export/compose/atStart.ts';
import { presentDeployment } from '../../export/compose/present.ts';
import { create } from '../../engine/index.ts';
import type { Action, Config, Instant } from '../../engine/index.ts';
import { readDeployment } from '../../engine/insight/deployment.ts';
import { broadcastCommand } from '../../offers/actions/broadcastSettings.ts';
import { auditTexts } from '../texts/index.ts';
import { composeGuessesOf } from './guesses.ts';

const topOf = (compose: string): string => compose.slice(0, compose.indexOf('name: hashslot'));
function commented(model: Model, { config = model.config, words = catalogue, past = [] as Action[] } = {}) {
  const deployment = past.length > 0 ? deploymentAfter(config, past) : deploymentAtStart(config);
  const guesses = composeGuessesOf(model, {
    config,
    deployment,
    words: { ...words, ...auditTexts[words.language] },
    hasNames: true,
  });
  return topOf(composeOf(deployment, words.language, guesses).compose);
}

function deploymentAfter(config: Config, past: readonly Action[]) {
  const simulation = create(config, 1);
  for (const action of past) simulation.act(action);
  simulation.runUntil(10_000 as Instant);
  return presentDeployment(
    simulation.read((seen) => readDeployment({ ...seen, notes: [] })),
    past,
  );
}

const group = read(watchedMaster('shop', '10.0.0.1', { 'num-slaves': 2 }));

test('replicas, sentinels and settings that no text gives are listed, and nothing about the trials', () => {
  const top = commented(modelOf(group) as Model);
  expect(top).toContain('# Assumed, because the pasted text does not say:\n');
  expect(top).toContain('# - The master has 2 replicas.\n');
  expect(top).toContain('# - min-replicas-to-write is 0.\n');
  expect(top).not.toMatch(/requests|restart takes/);
  expect(commented(modelOf(group) as Model, { words: korean })).toMatch(/^# - .*[가-힣]/m);
  const alone = modelOf(read('role:master\nconnected_slaves:0')) as Model;
  expect(commented(alone)).toContain('# - No sentinel watches the master.\n');
});

test('an answer is no guess, nor is a value that the run has changed', () => {
  const { model } = sampleNamed('03-dead-replica.txt');
  const guess = 'cluster-node-timeout is';
  expect(commented(model)).toContain(guess);
  expect(commented(modelOf(model.topology, { 'cluster-node-timeout': '5000' }) as Model)).not.toContain(
    guess,
  );
  expect(commented(model, { config: { ...model.config, 'cluster-node-timeout': 5000 } })).not.toContain(
    guess,
  );
  expect(commented(model, { past: [broadcastCommand('PING')] })).toContain(guess);
  expect(
    commented(model, { past: [broadcastCommand('CONFIG', 'SET', 'cluster-node-timeout', '900')] }),
  ).not.toContain(guess);
});

test.each(samples)('without names, the comment on $file has none', (sample) => {
  const { config } = sample.model;
  const aliases = aliasesOf(config.servers);
  const servers = config.servers.map((server) => ({ ...server, name: aliases.name(server.name) }));
  const { lines } = composeGuessesOf(sample.model, {
    config: { ...config, servers },
    deployment: deploymentAtStart({ ...config, servers }),
    words: { ...catalogue, ...auditTexts.en },
    hasNames: false,
  });
  expect(secretsIn(lines.join('\n'), sample)).toEqual([]);
});

test('no text can leave the comment', () => {
  const { config } = sampleNamed('03-dead-replica.txt').model;
  const { compose } = composeOf(deploymentAtStart(config), 'en', {
    settings: [],
    lines: ['a\nb\rc\u2028d\u0085e'],
  });
  expect(compose).toContain('# a b c d e\n');
});
