// A link that directs a figure, as <hashslot-link>: [kill it](#failover "act: kill n1"). Each is checked against its figure's run.
// Boundary: the plugins find the links and write the HTML.
import { describeHidden } from '../../runs/privacy/namelessFigure.ts';
import { create } from '../../engine/index.ts';
import { parseFigureScript } from '../../runs/transcript/figureScript.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import { printTotals, totalsOf } from '../../runs/totals.ts';
import { isMistake, linesOf } from '../../runs/transcript/index.ts';
import type { Mistake } from '../../runs/transcript/index.ts';
import { markNamed } from '../../runs/transcript/marks.ts';
import { figureMistakes } from '../../scene/figureMistakes.ts';
import type { EmbeddedFigure } from './block.ts';
import type { Attributes } from './pictures.ts';

export const LINK = 'hashslot-link';
/**
 * The CSS class of the box around a figure and the paragraphs that direct it on scrolling (its steps). The
 * figure stays in sight within it.
 */
export const STEPS = 'hashslot-steps';

export interface Link {
  readonly href: string;
  readonly title: string;
  readonly text: string;
}

export interface DirectingLink {
  readonly warning?: string;
  readonly attributes: Attributes;
  /** The text that replaces the link's own. */
  readonly text?: string;
}

type LinkCheckResult = { readonly wrong: string } | { readonly wrong?: undefined; readonly text?: string };
type Check = (value: string, figure: EmbeddedFigure, text: string) => LinkCheckResult;

const asOption =
  (field: 'actions' | 'selected'): Check =>
  (value, { run }) => {
    const actions = run.timeline.map(({ action }) => action);
    const [mistake] = figureMistakes(new URLSearchParams({ [field]: value }), { ...run, actions });
    return mistake ? { wrong: mistake.message } : {};
  };

const checkMoment: Check = (value, { run }) => {
  const [problem] = parseQuery(new URLSearchParams({ t: value }).toString(), run.marks).problems;
  return problem ? { wrong: `expected ${problem.allowed}, not ${value}` } : {};
};

type PrintedTotals = ReadonlyMap<string, string>;
/** A cache of printed totals, by run and instant. Figures have the same timeline object if they share their run. */
const known = new WeakMap<EmbeddedFigure['run']['timeline'], Map<number, PrintedTotals>>();

function totalsAt({ config, seed, timeline }: EmbeddedFigure['run'], end: number): PrintedTotals {
  const simulation = create(config, seed);
  for (const { at, action } of timeline.filter((timed) => timed.at <= end)) {
    simulation.runUntil(at);
    simulation.act(action);
  }
  simulation.runUntil(end as typeof simulation.now);
  return new Map(Object.entries(printTotals(totalsOf(simulation, simulation.survey()))));
}

const checkTotal: Check = (value, figure) => {
  const [name = '', mark] = value.split(/\s+at\s+/);
  const { marks, timeline, at: end } = figure.run;
  const at = mark === undefined ? end : markNamed(marks, mark)?.at;
  if (at === undefined) return { wrong: `there is no mark ${mark}` };
  const byInstant = known.get(timeline) ?? new Map<number, PrintedTotals>();
  const totals = byInstant.get(at) ?? totalsAt(figure.run, at);
  known.set(timeline, byInstant.set(at, totals));
  const text = totals.get(name);
  return text === undefined ? { wrong: `expected ${[...totals.keys()].join(', ')}, not ${name}` } : { text };
};

/**
 * Checks a `set:` link. Its slider starts at the link's text, so that has to be the value with which the
 * figure starts.
 */
const checkSetting: Check = (value, { player, query, run }, text) => {
  const [name = '', ...values] = value.split(/\s+/);
  if (values.length < 2)
    return { wrong: 'expected a setting and its values, such as latency 1ms 10ms 100ms' };
  if (!values.includes(text)) return { wrong: `the link's text must be one of the values, not ${text}` };
  for (const each of values) {
    const script = parseFigureScript(player['transcript'] ?? '', query, [[name, each]]);
    if (isMistake(script)) return { wrong: script.message };
    if (each === text && printed(script.world) !== printed(run))
      return { wrong: `the figure does not start with ${name}=${text}; write that in its first line` };
  }
  return {};
};

const printed = ({ config, seed }: Pick<EmbeddedFigure['run'], 'config' | 'seed'>): string =>
  JSON.stringify([seed, { ...config, parameters: Object.entries(config.parameters).map(String).toSorted() }]);

const checks = new Map<string, Check>([
  ['go', checkMoment],
  ['step', checkMoment],
  ['act', asOption('actions')],
  ['point', asOption('selected')],
  ['total', checkTotal],
  ['set', checkSetting],
]);

/** The option of a figure whose values are like those of each kind of link. */
const optionsOfVerbs: Readonly<Record<string, string>> = {
  go: 't',
  step: 't',
  total: 't',
  act: 'actions',
  point: 'selected',
};

const PASSWORDS_HIDDEN = describeHidden('passwords', "the block's option names");

/**
 * Turns a link into the attributes of a `<hashslot-link>`. Returns null for an ordinary link, and a message
 * for a mistake. `figures` are those of the page, by id.
 */
export function direct(
  { href, title, text }: Link,
  figures: ReadonlyMap<string, EmbeddedFigure>,
): DirectingLink | string | null {
  const [, verb = '', written = ''] = /^(\w+):\s*(.*?)\s*$/s.exec(title) ?? [];
  if (verb === '' || !href.startsWith('#')) return null;
  const id = href.slice(1);
  const figure = figures.get(id);
  const check = checks.get(verb);
  if (!figure) return check ? `there is no figure with id=${id}` : null;
  if (!check) return `expected ${[...checks.keys()].join(', ')}, not ${verb}`;
  const value = figure.hider?.option(optionsOfVerbs[verb] ?? '', written) ?? written;
  const checked = value === '' ? { wrong: 'expected a value' } : check(value, figure, text);
  const isUntold = value !== written && !figure.hider?.hides; // the block itself had nothing to hide
  return checked.wrong !== undefined
    ? `${verb}: ${checked.wrong}`
    : {
        ...checked,
        attributes: { figure: id, [verb]: value },
        ...(isUntold && { warning: PASSWORDS_HIDDEN }),
      };
}

/** A warning for an ordinary link that was probably meant to direct a figure, or null. A title such as "Go to the figure" is none. */
export function nearMissOf(
  { href, title, text }: Link,
  figures: ReadonlyMap<string, EmbeddedFigure>,
): string | null {
  const [, word = '', value = ''] = /^\s*(\w+)[\s:=：]*(.*?)\s*$/s.exec(title) ?? [];
  const id = href.replace(/^#/, '');
  const verb = word.toLowerCase();
  const figure = figures.get(id);
  const check = checks.get(verb);
  if (!figure || !check || (word !== verb && (value === '' || check(value, figure, text).wrong))) return null;
  return `this is an ordinary link; to direct the figure, write (#${id} "${verb}: ${value || '…'}")`;
}

/** Returns a mistake at the position of a link's title, which is searched from line `from` on. */
export function locateLink(message: string, { title }: Link, source: string, from: number): Mistake {
  const lines = linesOf(source);
  const index = lines.findIndex((line, i) => i >= from - 1 && line.includes(title));
  return index < 0
    ? { line: from, column: 1, message }
    : { line: index + 1, column: (lines[index]?.indexOf(title) ?? 0) + 1, message };
}

/** Adds a figure to those of its page. A second one with its id is a mistake in its opening line. */
export function register(
  figures: Map<string, EmbeddedFigure>,
  made: EmbeddedFigure | Mistake,
): EmbeddedFigure | Mistake {
  const id = isMistake(made) ? undefined : made.player['id'];
  if (id === undefined || isMistake(made)) return made;
  if (figures.has(id)) return { line: 0, column: 1, message: `another figure has id=${id}` };
  figures.set(id, made);
  return made;
}
