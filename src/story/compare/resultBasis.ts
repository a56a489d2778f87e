// Puts into words what the result of a comparison rests on: its settings, and their drawbacks. Pure.
// Boundary: resultPremises.ts reads them from the runs.
import type { Parts, Premise, ResultText, ResultTexts } from '../../i18n/texts/story/result.ts';
import type { Both, ComparisonResult } from '../../runs/comparison/result.ts';
import { otherSide } from './resultFinding.ts';
import {
  appPremises,
  defaultTimeouts,
  drawbacksOf,
  mastersOf,
  serverPremises,
  timeoutPremises,
} from './resultPremises.ts';
import type { Settings } from './resultPremises.ts';

const SIDES = [0, 1] as const;
export const LETTERS = ['A', 'B'] as const;

const joined = (lists: readonly Parts[], separator: string): Parts =>
  lists.flatMap((parts, index) => (index > 0 ? [separator, ...parts] : parts));

/** Names the servers' settings of each side, except those that its name already has. */
function serverSentences(
  settings: Both<Settings>,
  names: Both<string>,
  texts: ResultTexts,
): readonly string[] {
  const lines = SIDES.map((side) =>
    serverPremises(settings[side])
      .filter((line) => !names[side].includes(line))
      .join(', '),
  );
  if (lines[0] === lines[1]) return lines[0] ? [texts.has(null, lines[0])] : [];
  return SIDES.flatMap((side) => (lines[side] ? texts.has(LETTERS[side], lines[side]) : []));
}

/** Returns the drawbacks that the numbers do not show. The sides are named by their letters. */
export function caveatOf(
  { job, sides }: ComparisonResult,
  settings: Both<Settings>,
  hitsOneMaster: boolean,
  texts: ResultTexts,
): string {
  const lost = sides.map(({ costs }) => costs[job === 'orders' ? 'ordersLost' : 'writesLost']);
  const drawbacks = SIDES.flatMap((side) => {
    const [own = 0, other = 0] = [lost[side], lost[otherSide(side)]];
    const found = drawbacksOf(settings[side], settings[otherSide(side)], own > 0 && own >= 0.8 * other);
    return found.map((drawback) => texts.drawbacks[drawback](LETTERS[side]));
  });
  const masters = settings.map(mastersOf);
  const sharded = SIDES.filter(
    (side) => hitsOneMaster && masters[side] !== 1 && masters[otherSide(side)] === 1,
  );
  return [...drawbacks, ...sharded.map((side) => texts.moreMasters(LETTERS[side], masters[side] ?? 0))].join(
    ' ',
  );
}

export function restsOnOf(
  settings: Both<Settings>,
  names: Both<string>,
  texts: ResultTexts,
): ResultText['restsOn'] {
  const labels: Readonly<Partial<Record<Premise['field'], string>>> = texts.settingLabels;
  const labelOf = (field: Premise['field']): string => labels[field] ?? field;
  const valueOf = (premise: Premise, owner?: string, unit = ''): Parts => {
    const letter = premise.side === 'both' ? null : LETTERS[premise.side];
    const label = letter ? `${labelOf(premise.field)} (${letter})` : labelOf(premise.field);
    const setting = { ...premise, label, shown: texts.settingValue(premise) };
    return letter ? texts.valueFor([setting, unit], owner ?? letter) : [setting, unit];
  };
  const timeouts = timeoutPremises(settings);
  const fields = [...new Set(timeouts.map(({ field }) => field))];
  const values = timeouts.map((each) =>
    valueOf(each, fields.length > 1 ? texts.deploymentOf[each.field] : undefined),
  );
  const defaults = (timeouts.every(({ isDefault }) => isDefault) ? [] : fields).map((field) =>
    texts.settingValue({ field, value: defaultTimeouts[field] }),
  );
  const app = appPremises(settings).map(({ field, premises }) => {
    const [before, after] = texts.phrases[field];
    return [
      before,
      ...joined(
        premises.map((each) => valueOf(each, undefined, after)),
        texts.and,
      ),
    ];
  });
  const [field = null, second] = fields;
  const sentences = [
    field && texts.timeouts(joined(values, texts.and), second ? null : field, defaults),
    app.length > 0 ? texts.assumes(joined(app.slice(0, -1), ', '), app.at(-1) ?? []) : null,
    ...serverSentences(settings, names, texts).map((sentence) => [sentence]),
  ];
  const parts = joined(
    sentences.filter((each) => each !== null),
    ' ',
  );
  return {
    text: parts.map((part) => (typeof part === 'string' ? part : part.shown)).join(''),
    parts,
  };
}
