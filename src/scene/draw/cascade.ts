// Applies style sheets to the elements of a sheet, as a browser would. Other programs that draw SVG (librsvg, editors, slides) know
// no custom properties, :is() or calc(), so a picture carries computed values.
// Boundary: the CSS that the scene's own style sheets use; no at-rules, and nothing is hovered or focused.
import type { SheetElement } from './sheet';

export type Style = Readonly<Record<string, string>>;

/** An element in its place. */
export interface Placed {
  readonly element: SheetElement;
  readonly parent: Placed | null;
}

interface Selector {
  readonly matches: (placed: Placed) => boolean;
  readonly specificity: number;
}

export interface Rule extends Selector {
  readonly style: Style;
}

const CLASS = 100;

/** Splits at a separator outside parentheses. */
const split = (text: string, separator: string): string[] =>
  text.split(new RegExp(`${separator}(?![^(]*\\))`)).filter((part) => part !== '');

function simple(text: string): Selector {
  const [, pseudo, list = ''] = /^:(is|not)\((.*)\)$/.exec(text) ?? [];
  if (pseudo) {
    const each = split(list, ',').map(compound);
    return {
      matches: (placed) => each.some(({ matches }) => matches(placed)) === (pseudo === 'is'),
      specificity: Math.max(...each.map(({ specificity }) => specificity)),
    };
  }
  const [, name, value] = /^\[([\w-]+)(?:='(.*)')?\]$/.exec(text) ?? [];
  const matches = ({ element, parent }: Placed): boolean => {
    if (name)
      return value === undefined ? element.attributes.has(name) : element.getAttribute(name) === value;
    if (text.startsWith('.'))
      return element.getAttribute('class')?.split(' ').includes(text.slice(1)) ?? false;
    return text === ':root' ? parent === null : element.name === text;
  };
  return { matches, specificity: /^\w/.test(text) ? 1 : CLASS };
}

function compound(text: string): Selector {
  const parts = (text.match(/:[\w-]+\(.*?\)|\[.*?\]|[.:]?[\w*-]+/g) ?? []).map(simple);
  return {
    matches: (placed) => parts.every(({ matches }) => matches(placed)),
    specificity: parts.reduce((sum, { specificity }) => sum + specificity, 0),
  };
}

/** The elements in which the left side of a combinator is looked for. */
function related({ element, parent }: Placed, combinator: string): Placed[] {
  if (!parent) return [];
  if (combinator === '>') return [parent];
  if (combinator !== '~') return [parent, ...related(parent, combinator)];
  const siblings = parent.element.children;
  return siblings.slice(0, siblings.indexOf(element)).map((sibling) => ({ element: sibling, parent }));
}

function complex(words: readonly string[]): Selector {
  const last = compound(words.at(-1) ?? '');
  if (words.length === 1) return last;
  const combinator = /^[>~]$/.exec(words.at(-2) ?? '')?.[0] ?? '';
  const left = complex(words.slice(0, combinator ? -2 : -1));
  return {
    matches: (placed) => last.matches(placed) && related(placed, combinator).some(left.matches),
    specificity: left.specificity + last.specificity,
  };
}

/** The weakest first. */
export const parseRules = (css: string): readonly Rule[] =>
  css
    .replaceAll(/\/\*.*?\*\/|@import[^;]*;|@media[^{]*\{(?:[^{}]*\{[^}]*\})*\s*\}/gs, '')
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/ ?([{};,]) ?/g, '$1')
    .split('}')
    .flatMap((rule) => {
      const [selectors = '', body = ''] = rule.trim().split('{');
      const style = Object.fromEntries(
        split(body, ';').map((line) => line.split(/: ?/, 2) as [string, string]),
      );
      return split(selectors, ',').map((selector) => ({ ...complex(split(selector, ' ')), style }));
    })
    .toSorted((a, b) => a.specificity - b.specificity);

/** What the rules say of an element itself. */
export const declaredFor = (placed: Placed, rules: readonly Rule[]): Style =>
  rules.reduce<Style>((style, rule) => (rule.matches(placed) ? { ...style, ...rule.style } : style), {});

/** A value without var() and calc(). light-dark() stays. */
export function resolve(value: string, variables: Style): string {
  return value
    .replaceAll(/var\((--[\w-]+)\)/g, (_, name: string) => resolve(variables[name] ?? 'none', variables))
    .replace(/calc\(([\d.]+)px \* ([\d.]+)\)/, (_, a: string, b: string) => String(Number(a) * Number(b)));
}
