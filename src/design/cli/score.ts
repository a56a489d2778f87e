// `hashslot score`: a design in, its scorecard out.
// Boundary: the boxes and their counts are the board's. print.ts has the text.
import { sideLetters } from '../../export/comparison/sides.ts';
import { parseCount, UsageError } from '../../node/cli/options.ts';
import type { Arguments } from '../../node/cli/options.ts';
import { printable, warn } from '../../node/cli/output.ts';
import { runInputOf } from '../../node/cli/runInput.ts';
import type { RunInput } from '../../node/cli/runInput.ts';
import { showProgress } from '../../node/cli/study/progress.ts';
import { countOrders, TooManyEventsError } from '../../runs/comparison/countOrders.ts';
import { describeHint, describeMistake, isMistake } from '../../runs/transcript/index.ts';
import { withSuggestion } from '../../runs/transcript/suggestion.ts';
import { occupiedZones, serverCount } from '../design.ts';
import type { Design } from '../design.ts';
import { boxesOf, hasTooManyServersOrZones, isTooLarge } from '../faults.ts';
import { failingBeforeFault } from '../scorecard.ts';
import type { ScoredBox } from '../scorecard.ts';
import { NO_LAB, parseDesign } from '../text.ts';
import { en } from '../texts/en.ts';
import { tooLargeHeadlineOf } from '../texts/index.ts';
import { configOf, designOf } from '../world.ts';
import { scorecardJson, scorecardText } from './print.ts';

export async function score({ files: [file = '-'], flags, values }: Arguments): Promise<number> {
  const given = values.get('seed');
  const seed = given === undefined ? null : parseCount('seed', given);
  const input = await runInputOf(file, values.get('encoding'));
  const { designs, hasActions } = designsIn(input);
  const sides = designs.map((design, index) => {
    const letter = designs.length > 1 ? sideLetters[index] : undefined;
    const name = letter ? `${input.name}, design ${letter}` : input.name;
    return { design: { ...design, seed: seed ?? design.seed }, letter, name };
  });
  for (const { design, name } of sides) mustBeScorable(design, name);
  if (hasActions) warn([`${input.name}: its actions are ignored, since the scorecard has its own faults`]);
  for (const [index, { design, letter, name }] of sides.entries()) {
    if (design.wasDealt) warn([`${name}: servers without a zone were dealt over ${design.zones.join(', ')}`]);
    const boxes = runBoxes(design, name);
    if (flags.has('json')) {
      if (failingBeforeFault(boxes)) warn([`${name}: ${en.headlines.failsBefore}`]);
      process.stdout.write(scorecardJson(boxes, letter));
    } else process.stdout.write(`${index > 0 ? '\n' : ''}${printable(scorecardText(design, boxes, letter))}`);
  }
  return 0;
}

/** Returns the design of an input, or the two that a link or a saved run compares. */
function designsIn({ name, text, saved }: RunInput): { designs: readonly Design[]; hasActions: boolean } {
  if (saved) {
    const runs = saved.beside ? [saved, saved.beside] : [saved];
    if (runs.some(({ config }) => config.lab)) throw new UsageError(`${name}: ${NO_LAB}`);
    return { designs: runs.map(designOf), hasActions: runs.some(({ timeline }) => timeline.length > 0) };
  }
  const parsed = parseDesign(text);
  if (isMistake(parsed)) throw new UsageError(`${name}: ${describeMistake(withSuggestion(text, parsed))}`);
  warn(
    parsed.hints.map((hint) => `${name}: line ${hint.line}, column ${hint.column}: ${describeHint(hint)}`),
  );
  return { designs: [parsed.design], hasActions: parsed.hasActions };
}

function mustBeScorable(design: Design, name: string): void {
  if (isTooLarge(design)) {
    const size = `, not ${serverCount(design)} and ${occupiedZones(design).length}`;
    throw new UsageError(
      `${name}: ${tooLargeHeadlineOf(design, en)}${hasTooManyServersOrZones(design) ? size : ''}`,
    );
  }
  const config = configOf(design);
  if (config && 'field' in config)
    throw new UsageError(`${name}: ${config.field}: expected ${config.allowed}, not ${config.value}`);
}

/** Runs the boxes in order. It stops if orders fail before the fault, since they would in every box. */
function runBoxes(design: Design, name: string): readonly ScoredBox[] {
  const boxes = boxesOf(design);
  const progress = showProgress({ all: boxes.length, left: boxes });
  const scored: ScoredBox[] = [];
  try {
    for (const box of boxes) {
      scored.push({ ...box, result: countOrders(box.run) });
      if (failingBeforeFault(scored)) break;
      progress.step();
    }
    return scored;
  } catch (error) {
    if (!(error instanceof TooManyEventsError)) throw error;
    throw new UsageError(`${name}: ${error.message}; use fewer servers, a longer timeout or a lower hz`);
  } finally {
    progress.clear();
  }
}
