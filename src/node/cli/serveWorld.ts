// `serve --servers FILE`: the world of a transcript or of a reported deployment, as options of the bridge, and its damage.
// Boundary: the servers get addresses on this machine. All their other settings stay.
import { setTimeout as sleep } from 'node:timers/promises';
import { auditOf, faultLinesOf } from '../../audit/verdict/index.ts';
import { looksLikeServerOutput } from '../../audit/read/index.ts';
import type { Config } from '../../engine/index.ts';
import {
  describeMistake,
  isMistake,
  parseTranscript,
  unfenced,
  runTranscript,
} from '../../runs/transcript/index.ts';
import { printScenario } from '../../audit/trials/printScenario.ts';
import { settingsOf } from '../../runs/transcript/settings.ts';
import { printWorld } from '../../runs/transcript/world.ts';
import type { Bridge } from '../bridge/index.ts';
import { textIn } from './input.ts';
import type { Input } from './input.ts';
import { UsageError } from './options.ts';
import type { Arguments } from './options.ts';
import { answersIn } from '../../audit/cli/reported/answers.ts';
import { reportedIn } from '../../audit/cli/reported/read.ts';
import { remarksOn } from '../../audit/cli/reported/remarks.ts';

export interface ServedWorld {
  readonly options: Readonly<Record<string, string>>;
  /** Lines of a transcript that bring the healthy servers into the reported state. */
  readonly damage: readonly string[];
  readonly remarks: readonly string[];
}

export function servedWorldIn({ values, lists }: Arguments): ServedWorld {
  const file = values.get('servers');
  const input = file === undefined ? null : textIn(file);
  const isReported = input !== null && looksLikeServerOutput(input.text);
  if (lists.has('assume') && !isReported)
    throw new UsageError('--assume needs --servers with the output of real servers');
  if (input === null) return { options: {}, damage: [], remarks: [] };
  // Here --zones is the number of zones, a setting of the world.
  const world = isReported
    ? ofReported(input, answersIn({ lists, values: new Map() }), values.has('version'))
    : ofTranscript(input);
  return { ...world, remarks: world.remarks.map((remark) => `${input.name}: ${remark}`) };
}

function ofReported(
  input: Input,
  answers: Readonly<Record<string, string>>,
  isVersionSet: boolean,
): ServedWorld {
  const reported = reportedIn([input], answers);
  const { model } = reported;
  return {
    options: optionsOf(model.config),
    damage: faultLinesOf(model),
    remarks: remarksOn(reported, auditOf(model), isVersionSet),
  };
}

function ofTranscript({ name, text }: Input): ServedWorld {
  const script = parseTranscript(unfenced(text));
  if (isMistake(script)) throw new UsageError(`${name}: ${describeMistake(script)}`);
  const { config, seed } = script.world;
  if (config.lab)
    throw new UsageError(
      `${name}: a lab cannot be served, since its servers start later and choose their own ports. Run it with hashslot run FILE, or choose servers with --deployment`,
    );
  if (config.servers.length === 0) throw new UsageError(`${name}: lists no servers`);
  const hasSeed = script.lines.some((line) => line.statement?.type === 'world' && /\sseed=/.test(line.text));
  const action = script.lines.find(({ statement }) => statement && 'action' in statement);
  return {
    options: { ...optionsOf(config), ...(hasSeed && { seed: String(seed) }) },
    damage: [],
    remarks: action ? [`its actions, from line ${action.number} on, are left out`] : [],
  };
}

function optionsOf(config: Config): ServedWorld['options'] {
  const [first = '', ...servers] = printWorld({ config, seed: 0 }).split('\n');
  const pairs = settingsOf(first)
    .slice(1)
    .map(({ text }) => [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)] as const);
  return {
    ...Object.fromEntries(pairs.filter(([name]) => !['ip', 'port', 'seed'].includes(name))),
    deployment: config.deployment,
    servers: servers.join('\n'),
  };
}

/**
 * Carries out the reported damage on the served world, in real time. A run of the same world and seed turns
 * the lines into actions, with the right node ids.
 */
export async function applyDamage(bridge: Bridge, lines: readonly string[]): Promise<void> {
  if (lines.every((line) => line.startsWith('run '))) return;
  const script = parseTranscript(
    printScenario({ config: bridge.config, lines, canLoseWrites: false }, bridge.seed),
  );
  const finished = isMistake(script) ? script : runTranscript(script);
  if (isMistake(finished)) throw new UsageError(`the reported damage cannot be applied: ${finished.message}`);
  let before = 0;
  for (const { at, action } of finished.triple.timeline) {
    if (at > before) await sleep((at - before) / 1000);
    before = at;
    const acted = bridge.act(action);
    if ('error' in acted) throw new UsageError(`the reported damage cannot be applied: ${acted.error}`);
  }
}
