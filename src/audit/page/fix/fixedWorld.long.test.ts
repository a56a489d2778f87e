// What "What if" says about the world on the stage, and the world that its fix asks for.
import { expect, test } from 'vitest';
import { findingsOf } from '../../findings/findings.ts';
import { planFix } from '../../fix/index.ts';
import { readSimulated } from '../../read/simulated.ts';
import type { Ask } from '../../read/simulated.ts';
import { texts as en } from '../../texts/en/index.ts';
import { findingParts } from '../../texts/findings.ts';
import { texts as ko } from '../../texts/ko/index.ts';
import { printScenario } from '../../trials/printScenario.ts';
import { auditOf, currentStateScenario, modelOf } from '../../verdict/index.ts';
import type { Loss, Model } from '../../verdict/index.ts';
import { answer, create, parseConfig, wrongInWorld } from '../../../engine/index.ts';
import type { Config, DeploymentSnapshot } from '../../../engine/index.ts';
import { isMistake, parseTranscript } from '../../../runs/transcript/index.ts';
import { serversIn, worldOnStage } from '../../../design/stageWorld.ts';
import { effectOfFix } from './fixEffect.ts';
import { fixedWorld, lacksOnlyServers } from './fixedWorld.ts';

async function staged(config: Config) {
  expect(config).toHaveProperty('deployment');
  expect(wrongInWorld(config)).toBeNull();
  const simulation = create(config, 1);
  const ask = async (question: Parameters<Ask>[0]) =>
    simulation.read((run) => answer(question, { ...run, notes: [] }));
  const topology = await readSimulated(ask as Ask);
  if (!topology || typeof topology === 'string') throw new Error(String(topology));
  const stage = worldOnStage((await ask({ kind: 'deployment' })) as DeploymentSnapshot);
  return { stage, model: modelOf(topology) as Model };
}

const worldOf = (given: object) => parseConfig({ ...given }) as Config;
const lopsided = worldOf({
  servers: serversIn(worldOf({})).map((one) => ({ ...one, zone: /n[124]/.test(one.name) ? 'z1' : 'z2' })),
});

test.each<object>([
  lopsided,
  ...[0, 1, 2, 3].flatMap((zones) => [
    { zones, masters: 1 },
    { zones, masters: 2 },
    { zones, replicas: 0 },
    { zones, deployment: 'replication' },
    { zones, deployment: 'sentinel', replicas: 0 },
  ]),
  { zones: 1 },
  { zones: 2 },
  { zones: 2, masters: 5 },
  { zones: 1, deployment: 'sentinel' },
  { zones: 2, deployment: 'sentinel', sentinels: 2 },
  { zones: 2, deployment: 'sentinel' },
  { zones: 2, deployment: 'sentinel', sentinels: 4 },
  { zones: 2, deployment: 'sentinel', sentinels: 5 },
  { deployment: 'standalone' },
])('with the missing servers, no single loss stops world %#', async (given) => {
  const { stage, model } = await staged(worldOf(given));
  const fix = planFix(model);
  expect(lacksOnlyServers(fix)).toBe(true);
  const fixed = fixedWorld(stage, fix) as Config;
  const zones = fixed.servers
    .filter(({ name }) => name.startsWith('s'))
    .map(({ zone, name }) => zone ?? name);
  for (const zone of zones) expect(2 * zones.filter((one) => one === zone).length).toBeLessThan(zones.length);
  const next = planFix((await staged(fixed)).model);
  expect([next.outcome, next.missing]).toEqual(['needless', []]);
});

test('a fix that leaves the verdict as it is shows what it gains, with the stage’s names of zones', async () => {
  const { model } = await staged(lopsided);
  const audit = auditOf(model);
  const after = auditOf(planFix(model).after);
  const effect = effectOfFix(audit, after, (audit.verdict as { loss: Loss }).loss);
  expect(effect.flatMap(([a, b]) => [en.yours.ifLost(audit, a), en.yours.ifLost(after, b)])).toEqual([
    'If zone 2 fails, your cluster stays down',
    'If zone 2 fails, your cluster recovers by itself',
  ]);
  expect(isMistake(parseTranscript(printScenario(currentStateScenario(model), 1)))).toBe(false);
});

test.each(['standalone', 'replication', 'sentinel', 'cluster'])(
  'no finding about a %s on the stage asks for a paste',
  async (deployment) => {
    const findings = findingsOf((await staged(worldOf({ deployment }))).model);
    const parts = [en, ko].flatMap((texts) => findings.map((one) => findingParts(texts.findings, one)));
    expect(JSON.stringify(parts)).not.toMatch(/paste|붙여/i);
  },
);
