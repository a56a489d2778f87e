// The judge of texts that are pasted one after the other: those of one instant, answers to the page's requests, and those of a later instant.
// Boundary: goes through the page's own function, and compares with the same texts read at once. It knows nothing of how they are joined.
import { auditOf } from '../../../src/audit/verdict/index.ts';
import type { Model } from '../../../src/audit/verdict/index.ts';
import type { Chance } from '../../../src/node/cli/swarm/faults.ts';
import { decidePaste, parseDeployment } from '../../../src/audit/page/paste/pasting.ts';
import type { ParsedDeployment, RefusedText } from '../../../src/audit/page/paste/pasting.ts';
import type { Finding } from '../claims/checkClaims.ts';
import type { ProfileName } from '../runs/profiles.ts';
import { laterWorld, trueWorld } from './damage.ts';
import type { TrueWorld } from './damage.ts';
import { ask, outputsOf } from './print.ts';
import { twinsOf } from './truth.ts';

interface CheckedPaste {
  /** The kind of the fault, if there is one. */
  readonly kind: string | null;
  readonly texts: readonly string[];
}

const ORDERS = 4;

function someOf(chance: Chance, texts: readonly string[], most: number): readonly string[] {
  const left = [...texts];
  const count = Math.min(left.length, 1 + chance(most));
  return Array.from({ length: count }, () => left.splice(chance(left.length), 1)).flat();
}

/** Without its prompt, a second CLUSTER INFO cannot be told from a later one of the same node. */
function withoutPrompts(texts: readonly string[]): readonly string[] {
  const first = texts.find((text) => text.includes('cluster_state:'));
  return texts
    .filter((text) => text === first || !text.includes('cluster_state:'))
    .map((text) => text.replace(/^\S+> .*\n/, ''));
}

const modelIn = (reading: ParsedDeployment | RefusedText | null): Model | null =>
  reading && 'model' in reading ? reading.model : null;
const together = (texts: readonly string[]): Model | null => modelIn(parseDeployment(texts.join('\n\n')));

interface PasteResult {
  readonly model: Model | null;
  readonly isReplaced: boolean;
  /** The page says why it has not taken the last text. */
  readonly isRefused: boolean;
}

/** As on the page, a text that is refused leaves the verdict before it. */
function oneByOne(texts: readonly string[]): PasteResult {
  let shown: ParsedDeployment | RefusedText | null = null;
  let isReplaced = false;
  let isRefused = false;
  for (const text of texts) {
    const { effect, taken } = decidePaste(shown, text);
    isReplaced ||= effect === 'replaced' && modelIn(shown) !== null;
    isRefused = 'why' in taken;
    if (!isRefused || !modelIn(shown)) shown = taken;
  }
  return { model: modelIn(shown), isReplaced, isRefused };
}

/** INFO replication does not show that two shards are of one cluster, so there the list of nodes comes before it. */
function withListFirst({ simulation }: TrueWorld, texts: readonly string[]): readonly string[] {
  if (simulation.config.deployment !== 'cluster') return texts;
  const list = texts.findIndex((text) => text.includes('myself,'));
  const isEarly = (text: string, at: number): boolean =>
    text.includes('# Replication') && (list < 0 || at < list);
  return [...texts.filter((text, at) => !isEarly(text, at)), ...(list < 0 ? [] : texts.filter(isEarly))];
}

/** Without names, which depend on the order of the texts. */
function verdictIn(model: Model): string {
  const { verdict } = auditOf(model);
  return verdict.type === 'fatal' ? `fatal ${verdict.loss.of}` : verdict.type;
}

const serves = (model: Model): boolean => /^(?:fatal|survives)/.test(verdictIn(model));

function ofOneInstant(texts: readonly string[]): string | null {
  const whole = together(texts);
  const { model, isReplaced } = oneByOne(texts);
  if (!whole) return null;
  if (isReplaced) return 'taken for another deployment';
  const wanted = verdictIn(whole);
  const found = model && verdictIn(model);
  return wanted === found ? null : `${found} one by one, ${wanted} together`;
}

/** Each request that a running server can answer. */
function ofRequests(world: TrueWorld, texts: readonly string[]): readonly CheckedPaste[] {
  const { model } = oneByOne(texts);
  if (!model) return [];
  const { nodes, sentinels } = world.survey;
  return auditOf(model).asks.flatMap(({ on, argv }) => {
    const line = argv.join(' ');
    const twin = twinsOf(world, model).get(on ?? '');
    const asked = [...(argv[0] === 'SENTINEL' ? sentinels : nodes)].find(
      ({ name, process }) => process === 'up' && (on === null || name === twin?.name),
    );
    const reply = asked && /^[A-Z]/.test(line) ? ask(world, asked, line.replace(/NAME$/, 'mymaster')) : '';
    if (reply === '') return [];
    const { model: after, isReplaced, isRefused } = oneByOne([...texts, reply]);
    const isAskedAgain =
      after !== null &&
      !isRefused &&
      auditOf(after).asks.some(
        (next) =>
          next.argv.join(' ') === line &&
          (next.on === null || twinsOf(world, after).get(next.on)?.name === asked?.name),
      );
    const kind = isReplaced ? `${line} is taken for another deployment` : `${line} is asked for again`;
    return { kind: isReplaced || isAskedAgain ? kind : null, texts: [...texts, reply] };
  });
}

function ofTwoInstants(
  world: TrueWorld,
  earlier: readonly string[],
  later: readonly string[],
): string | null {
  const { model } = oneByOne([...earlier, ...later]);
  const alone = together(later);
  const all = together(outputsOf(world));
  if (!model || !alone || !together(earlier)) return null;
  const count = ({ config }: Model): number =>
    config.servers.filter(({ name }) => !/^s\d+$/.test(name)).length;
  if (count(model) > Math.max(world.survey.nodes.length, count(alone), count(together(earlier) ?? alone)))
    return 'more servers than exist';
  // Without the list of nodes, the masters of two shards look like rivals.
  if (
    verdictIn(alone) === 'twoMasters' &&
    model.config.deployment === 'cluster' &&
    alone.config.deployment !== 'cluster'
  )
    return null;
  const named = model.assumptions.find(({ key }) => key === 'earlier');
  if (verdictIn(model) === verdictIn(alone) || named?.isGuess) return null;
  // Later texts need not show a change. If they show new trouble that still lasts, a calm verdict must at least be a guess.
  const isNew = earlier.map((text) => together([text])).every((one) => !one || serves(one));
  const isTooCalm = serves(model) && !serves(alone) && isNew && !(all && serves(all));
  return named && !isTooCalm ? null : `${verdictIn(model)} after older texts, ${verdictIn(alone)} alone`;
}

/** `counts` gets the number of sequences of each kind. */
export function checkPasting(
  seed: number,
  counts: Map<string, number>,
  profile: ProfileName,
): readonly Finding[] {
  const world = trueWorld(seed, profile);
  const { chance } = world;
  const faults: (CheckedPaste & { readonly kind: string })[] = [];
  const note = (what: string, kind: string | null, texts: readonly string[]): void => {
    counts.set(what, (counts.get(what) ?? 0) + 1);
    if (kind !== null) faults.push({ kind: `${what}/${kind}`, texts });
  };
  const outputs = outputsOf(world);
  const sequences = Array.from({ length: ORDERS }, () => someOf(chance, outputs, 5)).map((texts) =>
    withListFirst(world, texts),
  );
  for (const texts of sequences) {
    for (const some of [texts, withoutPrompts(texts)]) note('one instant', ofOneInstant(some), some);
    for (const answered of ofRequests(world, texts)) note('request', answered.kind, answered.texts);
  }
  const next = laterWorld(world);
  const newer = outputsOf(next);
  for (const earlier of sequences) {
    const later = someOf(chance, newer, 3);
    note('two instants', ofTwoInstants(next, earlier, later), [...earlier, '(later)', ...later]);
  }
  return faults.map(({ kind, texts }) => ({
    kind: `pasting/${kind}`,
    transcript: [`# seed ${seed}`, ...next.lines, ...texts.map((text) => `# pasted:\n${text}`)].join('\n'),
  }));
}
