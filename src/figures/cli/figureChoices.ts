// The choices that a figure brings in its link, code block, element or frame, as arguments of `hashslot figure`.
// Boundary: the command line comes first. Choices that only a live figure has, such as its buttons, do not apply.
import { isOn } from '../codeBlock/info.ts';
import { figureThemes, viewNames } from '../picture/index.ts';
import { describeHidden } from '../../runs/privacy/namelessFigure.ts';
import { parseQuery } from '../../runs/urls/query.ts';
import { markNamed, parseTime, printTime } from '../../runs/transcript/index.ts';
import { figureMistakes } from '../../scene/figureMistakes.ts';
import { withoutNames } from './figureInput.ts';
import type { FigureInput } from './figureInput.ts';
import type { Arguments } from '../../node/cli/options.ts';
import { warn, warnIgnored } from '../../node/cli/output.ts';

/**
 * Returns the arguments and the input to draw. With --site they hide passwords and private names, unless --names or the
 * figure's own option `names` asks for them. A picture alone shows all that it holds, so it keeps them.
 */
export function toPublish(args: Arguments, named: FigureInput): { args: Arguments; input: FigureInput } {
  const input = args.values.has('site') ? withoutNames(named) : named;
  const { hider } = input;
  if (!hider) warnIgnored(args, ['names'], 'it is for --site with passwords or your own servers');
  if (!hider?.hides || args.flags.has('names') || isOn(named.options?.['names'] ?? 'no'))
    return { args, input: named };
  warn([describeHidden(hider.hides, '--names')]);
  const values = new Map([...args.values].map(([name, value]) => [name, hider.option(name, value)]));
  return { args: { ...args, values }, input };
}

export function withChoices(args: Arguments, input: FigureInput, isMermaid: boolean): Arguments {
  const { options = {}, marks = [], run } = input;
  const query = parseQuery(new URLSearchParams(options).toString(), marks);
  const values = new Map(args.values);
  /**
   * Takes a figure's option as the argument `name`, unless that is given. Without a `value`, it warns that
   * the option does not apply.
   */
  function take(option: string, value: string | null | undefined, name = option): void {
    if (options[option] === undefined || values.has(name)) return;
    if (value) values.set(name, value);
    else warn([`${option}=${options[option]} does not apply to this picture; choose with --${name}`]);
  }
  const moves = args.flags.has('animate');
  const world = { config: run.config, actions: run.timeline.map(({ action }) => action) };
  const only = options['only'] ?? '';
  if (!isMermaid)
    take(
      'view',
      viewNames.find((name) => name === query.view && !(moves && name === 'sequence')),
    );
  take(
    'theme',
    figureThemes.find((name) => name === query.theme),
  );
  take('lang', query.lang);
  take('terms', query.terms);
  take('width', query.width?.toString());
  take('follow', options['follow']?.trim());
  take('headline', query.headline);
  take('only', only && figureMistakes(new URLSearchParams({ only }), world).length === 0 ? only : null);
  take('until', typeof query.until === 'number' ? printTime(query.until) : null, 'at');

  const at = values.get('at') ?? '';
  const end = markNamed(marks, at)?.at ?? parseTime(at) ?? run.at;
  const start = (time: number | null) => (time !== null && time <= end ? printTime(time) : null);
  if (moves) take('t', start(query.t), 'from');
  if (moves || isMermaid || values.get('view') === 'sequence') take('from', start(query.from));
  const flags = (['bare', 'mesh'] as const).filter((name) => query[name]);
  return { ...args, values, flags: new Set([...args.flags, ...flags]) };
}
