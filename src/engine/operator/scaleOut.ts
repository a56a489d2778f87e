// `scale-out`: one more master, with its share of the slots. Source: SPEC O16.
// Boundary: no subcommand of redis-cli, and not to be typed as one. newMaster.ts prepares the move.
import { moveInBatches } from './move';
import { isMaster, nameOf, slotCount, slotsOf } from './nodes';
import { parseOptions, readHost } from './options';
import type { CommandLine, Options } from './options';
import { run, say } from './program';
import type { Program, ScaleOutPlan } from './program';
import { sizeOf } from './shares';

/** `scale-out NEW EXISTING`, with the options of redis-cli. An address is empty if the run has no such node. */
export function* scaleOut({ argv, version }: CommandLine): Program<boolean> {
  const options = parseOptions({ argv: ['add-node', ...argv.slice(1)], version });
  if ('said' in options) return yield* fail(options.said.trimEnd());
  const [named = '', known = ''] = options.args;
  const [at, entry] = [readHost([named]), readHost([known])];
  if (entry === null) return yield* fail('*** No running master of a cluster has slots to give.');
  if (named === '') return yield* fail('*** There is no empty master. Add a node first.');
  if (at === null) return yield* fail(`*** There is no cluster node ${named}.`);
  const plan = yield* run('planScaleOut', { at, entry, options });
  if (plan === null) return false;
  yield* say(`Waiting until ${nameOf(at)} can take slots.\n`);
  const ready = yield* run('awaitNewMaster', plan);
  if (ready !== true) return yield* fail(`*** ${ready}`);
  for (const move of plan.moves) if (!(yield* moveShare(move, plan, options))) return false;
  const slots = plan.moves.reduce((sum, move) => sum + countOf(move), slotCount(plan.target));
  yield* say(`[OK] ${nameOf(at)} has ${slots} slots.\n`);
  return true;
}

function* fail(line: string): Program<false> {
  yield* say(`${line}\n`);
  return false;
}

type Move = ScaleOutPlan['moves'][number];

const countOf = ({ ranges }: Move): number => ranges.reduce((sum, range) => sum + sizeOf(range), 0);

function* moveShare(move: Move, { target, others }: ScaleOutPlan, options: Options): Program<boolean> {
  const { source, ranges, starter } = move;
  const [count, text] = [countOf(move), ranges.map((range) => range.join('-')).join(' ')];
  yield* say(`Moving slots ${text} from ${nameOf(source)}, ${starter ? 'atomically' : 'key by key'}.\n`);
  if (starter === null) {
    const items = [...slotsOf({ ...source, slots: ranges })].map((slot) => ({ source, slot }));
    const masters = others.filter(isMaster);
    return (yield* moveInBatches({ items, target, masters, options, marks: true, quiet: true })) === count;
  }
  const program = starter === 'target' ? 'importRanges' : 'migrateRanges';
  const ended = yield* run(program, { source, target, text, count, dots: false });
  return ended === true || (yield* fail(`Atomic slot migration failed: ${ended.trimEnd()}`));
}
