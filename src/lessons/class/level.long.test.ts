// Marks for levels. A design is scored again, and only its pieces and the servers' settings are the student's.
import { expect, test } from 'vitest';
import { printLink } from '../../runs/share/codec.ts';
import { RULES } from '../../runs/share/rules.ts';
import { isMistake, parseTranscript } from '../../runs/transcript/index.ts';
import { createMainThreadEngine } from '../../worker/page/mainThreadEngine.ts';
import { engineOver } from '../play/replay.ts';
import { versionsOf } from '../versions.ts';
import { linksIn } from './pasted.ts';
import { judge } from './verdict.ts';

/** Returns the mark of a design, and its remarks. */
async function markOf(level: string, text: string): Promise<readonly string[]> {
  const script = parseTranscript(text);
  if (isMistake(script)) throw new Error(script.message);
  const view = { playing: false, speed: 1, director: true, selection: null, panels: [] };
  const link = await printLink({ ...script.world, rules: RULES, timeline: [], at: 0, hash: null, view });
  const pasted = linksIn(`https://your.site/?handed=shop.${level}&no=1&by=abc#${link}`);
  const course = { engine: engineOver(createMainThreadEngine()), versionsOf, numbers: null };
  const [row] = await Array.fromAsync(judge(pasted, course));
  if (row?.verdict.kind !== 'judged') throw new Error(`it is not judged: ${row?.verdict.kind}`);
  return [row.verdict.goal, ...row.verdict.remarks.map(({ kind }) => kind)];
}

const LOG = 'appendonly=yes zones=3';
const SLOW = `sentinel replicas=1 ${LOG} down-after-milliseconds=10000`;

test.for([
  ['crash', `standalone ${LOG} seed=7`, ['reached', 'unfinished']],
  ['crash', 'standalone zones=3 seed=7', ['missed', 'unfinished']],
  ['crash', `standalone ${LOG} min-replicas-to-write=1 seed=7`, ['missed', 'unfinished']],
  ['crash', `standalone ${LOG} client-retry=no latency=2s seed=9`, ['reached', 'otherWorld', 'unfinished']],
  ['crash', 'lab', ['missed', 'otherWorld', 'unfinished']],
  ['power', `${SLOW} client-timeout=60s seed=7`, ['missed', 'otherWorld', 'unfinished']],
  ['rush', `cluster ${LOG} cluster-node-timeout=3000 seed=7`, ['reached']],
  ['rush', `cluster appendonly=yes zones=6 cluster-node-timeout=3000 seed=7`, ['missed']],
  ['rush', `cluster ${LOG} masters=200 seed=7`, ['missed']],
] as const)('level %s with %s', async ([level, text, expected]) => {
  expect(await markOf(level, text)).toEqual(expected);
});
