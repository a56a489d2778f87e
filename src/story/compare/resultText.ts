// Puts the result of a comparison into words. Pure.
// Boundary: resultFinding.ts decides in what the sides differ, and resultBasis.ts says what that rests on.
import { MAX_ATTEMPTS, MAX_UNANSWERED_REQUESTS } from '../../engine/actions/ranges.ts';
import type { Catalogue } from '../../i18n/catalogue.ts';
import { resultTextsOf } from '../../i18n/lazy/result.ts';
import type {
  Premise,
  ResultSetting,
  ResultText,
  ResultTexts,
  Side,
  SideText,
} from '../../i18n/texts/story/result.ts';
import type {
  Both,
  ComparedRun,
  ComparisonResult,
  Measure,
  SeedRanges,
} from '../../runs/comparison/result.ts';
import { keyText } from '../commands/text.ts';
import { LETTERS, caveatOf, restsOnOf } from './resultBasis.ts';
import { differencesOf, hasWorkload, lossMeasures, otherSide } from './resultFinding.ts';
import { settingsOf, stepsOf } from './resultPremises.ts';
import type { Settings } from './resultPremises.ts';

export type { ResultSetting, ResultText };

type Words = Pick<Catalogue, 'language' | 'terms'>;

const SIDES = [0, 1] as const;
const MAX_NAMED_KEYS = 5;

const mapBoth = <T, U>([a, b]: Both<T>, map: (value: T) => U): Both<U> => [map(a), map(b)];

/** Returns what only this side's name has, such as the version in "Redis 8.8 · Sentinel", or else its letter. */
function ownPartOf(names: Both<string>, side: Side): string {
  const others = names[otherSide(side)].split(' · ');
  const own = names[side].split(' · ').filter((part) => !others.includes(part));
  return own.join(' · ') || LETTERS[side];
}

function sentenceOf(result: ComparisonResult, names: Both<string>, texts: ResultTexts): string {
  const [down, second] = SIDES.filter((side) => !result.sides[side].hasRecovered);
  if (second !== undefined) return texts.neitherRecovers;
  if (down !== undefined) return texts.unrecovered(ownPartOf(names, down));
  const differences = differencesOf(result);
  if (differences.length === 0) return texts.noDifference(result.job, hasWorkload(result));
  return texts.sentence(differences, ownPartOf(names, 1), result.job);
}

/** Returns the measures that stand beside the strips. The last is that of service, and is told even if it is 0. */
const measuresOf = (result: ComparisonResult): readonly Measure[] => [
  ...lossMeasures[result.job],
  ...(result.job === 'orders' ? (['ordersDoubled'] as const) : []),
  ...(result.job === 'cache' ? [] : (['writesAtRisk'] as const)),
  ...(hasWorkload(result) && differencesOf(result).some(({ measure }) => measure === 'outage')
    ? (['outage'] as const)
    : []),
  hasWorkload(result) ? 'failed' : 'outage',
];

function namedKeys(keys: readonly string[]): string {
  const named = keys.slice(0, MAX_NAMED_KEYS).map((key) => keyText(key));
  return named.join(', ') + (keys.length > named.length ? ` +${keys.length - named.length}` : '');
}

/** Returns the timeouts in which a side differs from the other, unless its name has them. */
function timeoutsOf(own: Settings, other: Settings, name: string, texts: ResultTexts): string {
  const { timeout, config } = own;
  const differing: Pick<Premise, 'field' | 'value'>[] = [];
  if (timeout && other.timeout && timeout.value !== other.timeout.value) differing.push(timeout);
  if (config.rate > 0 && config['client-timeout'] !== other.config['client-timeout'])
    differing.push({ field: 'client-timeout', value: config['client-timeout'] });
  return differing
    .filter(({ field }) => !name.includes(field))
    .map((premise) => texts.timeout(premise.field, texts.settingValue(premise)))
    .join(', ');
}

function sideTextOf(result: ComparisonResult, side: Side, texts: ResultTexts): Omit<SideText, 'timeouts'> {
  const { costs, ownKeys, hasRecovered, blocker, isDatabaseBehind, limit } = result.sides[side];
  const measures = measuresOf(result);
  const cause = blocker
    ? texts.cause(blocker)
    : isDatabaseBehind
      ? texts.databaseBehind
      : costs.writesAtRisk > 0 && texts.stillAtRisk;
  return {
    counts: measures
      .filter((measure) => costs[measure] > 0 || measure === measures.at(-1))
      .map((measure) => ({
        measure,
        isZero: costs[measure] === 0,
        text: texts.count(measure, costs[measure], result.job),
      })),
    notes: [
      !hasRecovered && cause && texts.atEnd(cause),
      limit !== null && texts.limit(limit, limit === 'queue' ? MAX_UNANSWERED_REQUESTS : MAX_ATTEMPTS),
      ownKeys.kept.length > 0 && texts.keeps(namedKeys(ownKeys.kept)),
      ownKeys.lost.length > 0 && texts.loses(namedKeys(ownKeys.lost)),
    ].filter((note) => note !== false),
  };
}

/** Returns the numbers that the card folds away. */
function rowsOf(result: ComparisonResult, texts: ResultTexts): ResultText['rows'] {
  const byJob = { none: [], orders: ['ordersPlacedAnyway'], cache: ['databaseQueries'] } as const;
  const measures = [...(hasWorkload(result) ? (['outage'] as const) : []), ...byJob[result.job]];
  return [
    ...measures.map((measure) => ({
      label: texts.labels(result.job)[measure],
      values: mapBoth(result.sides, ({ costs }) => texts.amount(measure, costs[measure])),
    })),
    {
      label: texts.labels(result.job).processes,
      values: mapBoth(result.sides, ({ servers, sentinels }) => texts.processes(servers, sentinels)),
    },
  ];
}

/** Returns each side's range under other seeds, for the number that the sentence begins with. */
export function describeRanges(result: ComparisonResult, ranges: SeedRanges, words: Words): Both<string> {
  const measures = measuresOf(result);
  const named = differencesOf(result).map(({ measure }) => measure);
  const measure = measures.find((each) => named.includes(each)) ?? measures.at(-1) ?? 'failed';
  return mapBoth(ranges, ({ low, high }) =>
    resultTextsOf(words).range(measure, [low[measure], high[measure]], result.job),
  );
}

export type SettingChange = Pick<Premise, 'side' | 'field' | 'value'>;

/** Returns what the next result will rest on, while `runs`, which have these `changes`, are measured. */
export function describeNextBasis(
  { sides, from }: ComparisonResult,
  runs: Both<ComparedRun>,
  changes: readonly SettingChange[],
  names: Both<string>,
  words: Words,
): ResultText['restsOn'] {
  const settings = mapBoth(SIDES, (side) => {
    const { deployed } = sides[side];
    const own = changes.filter((change) => change.side !== otherSide(side));
    const changed = Object.fromEntries(own.map(({ field, value }) => [field, value]));
    return settingsOf(runs[side], { ...sides[side], deployed: { ...deployed, ...changed } }, from);
  });
  return restsOnOf(settings, names, resultTextsOf(words));
}

/** Returns all texts of a result. `names` are those of the sides, without their letters. */
export function describeResult(
  result: ComparisonResult,
  runs: Both<ComparedRun>,
  names: Both<string>,
  words: Words,
): ResultText {
  const texts = resultTextsOf(words);
  const settings = mapBoth(SIDES, (side) => settingsOf(runs[side], result.sides[side], result.from));
  const steps = mapBoth(runs, (run) => stepsOf(run, result.from, result.until, texts.clients));
  const [a, b] = mapBoth(steps, texts.steps);
  const hitsOneMaster = steps.every(
    ([first]) => first && 'role' in first && (first.role === 'master' || first.role === 'zone'),
  );
  return {
    sentence: sentenceOf(result, names, texts),
    detail: [a === b && a, result.hasEarlierHarm && texts.earlierHarm].filter(Boolean).join(' '),
    legend: hasWorkload(result) ? texts.legend(result.job) : null,
    sides: mapBoth(SIDES, (side) => ({
      ...sideTextOf(result, side, texts),
      timeouts: timeoutsOf(settings[side], settings[otherSide(side)], names[side], texts),
    })),
    rows: rowsOf(result, texts),
    restsOn: restsOnOf(settings, names, texts),
    caveat: caveatOf(result, settings, hitsOneMaster, texts),
  };
}
