// Serializes virtual SVG elements to SVG text. Styles become presentation attributes, which every program
// draws alike.
// Boundary: cascade.ts says which rules apply; this knows nothing of what is drawn.
import { escapeHtml } from '../../runs/escapeHtml.ts';
import { declarationsFor, parseCssRules, resolveCssValue } from './cascade.ts';
import type { ElementInTree, CssDeclarations, CssRule } from './cascade.ts';
import colors from './colors.css?raw';
import fonts from './fonts.css?raw';
import { VirtualSvgElement } from './virtualSvg.ts';

/**
 * The colour scheme of an SVG file. `auto` follows the reader's system setting, and `target` is light by
 * default. For these two, `#dark` or `#light` at the end of the file's URL chooses the scheme instead.
 */
export type SvgColorScheme = 'light' | 'dark' | 'auto' | 'target';

export interface SvgPrinter {
  /**
   * Serializes each child of a group, which is styled as if within `ancestors` (the outermost first). A group
   * with a position or a style of its own is serialized whole, as one string.
   */
  children(element: VirtualSvgElement, ancestors?: readonly VirtualSvgElement[]): string[];
  /** Returns a complete SVG file around serialized elements, with a background. */
  file(parts: FileParts): string;
}

interface FileParts {
  readonly width: number;
  readonly height: number;
  readonly title: string;
  readonly description?: string;
  readonly language?: string;
  readonly body: string;
  readonly css?: string;
  /** Whether to leave out the background, so that the page behind the picture shows. */
  readonly isClear?: boolean;
}

/** Matches the classes of hit areas and of focus and selection rings, which a still picture omits. */
const interactiveOnlyClasses = /\bhs-(?:hit|selected|focus|near|client-button)\b/;
const geometryAttributes = /^(?:d|d?[xy]|[xy][12]|c[xy]|rx?|width|height|points|transform)$/;
const inheritedProperties =
  /^(?:(?:fill|stroke)(?:-\w+)?|paint-order|font-(?:family|size|weight)|text-(?:anchor|decoration))$/;
const INITIAL_STYLE: CssDeclarations = { fill: '#000', stroke: 'none' };
/** The attribute that centres text vertically. It replaces dominant-baseline, which librsvg ignores. */
const CENTRAL_BASELINE = ' dy=".35em"';

/** Rounds the numbers in an attribute's value to two decimals, which is precise enough for pixels. */
const roundNumbers = (value: string): string =>
  value.replace(/-?\d+\.\d{3,}/g, (number) => String(Math.round(Number(number) * 100) / 100));

/** Escapes a text for XML. Control characters and lone surrogates, which XML cannot hold, are replaced. */
const xmlText = (text: string): string =>
  escapeHtml(text.replaceAll(/[\t\n\r]/g, ' ').replaceAll(/[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '\ufffd'));

/**
 * Serializes styles as attributes. A colour that depends on the reader's scheme gets its light value, and a
 * class that names its dark one.
 */
function serializeStyle(style: CssDeclarations, scheme: SvgColorScheme): string {
  const classes: string[] = [];
  const attributes = Object.entries(style).map(([name, value]) => {
    const [, light, dark] = /^light-dark\(#(\w+),#(\w+)\)$/.exec(value) ?? [];
    if (dark && (scheme === 'auto' || scheme === 'target')) classes.push(`${name[0]}-${dark}`);
    const plain = dark ? `#${scheme === 'dark' ? dark : light}` : value.replace(/(?<=\d)px$/, '');
    return ` ${name}="${roundNumbers(plain).replaceAll('"', "'")}"`;
  });
  return attributes.join('') + (classes.length > 0 ? ` class="${classes.join(' ')}"` : '');
}

function darkRules(body: string, scheme: SvgColorScheme): string {
  const lists = [...body.matchAll(/ class="([^"]*)"/g)].flatMap(([, list = '']) => list.split(' '));
  const rules = [...new Set(lists)]
    .filter((name) => /^[fs]-/.test(name))
    .map((name) => `.${name}{${name.startsWith('f') ? 'fill' : 'stroke'}:#${name.slice(2)}}`);
  const within = (selector: string): string => rules.map((rule) => `${selector} ${rule}`).join('');
  const bySystem = `@media (prefers-color-scheme:dark){${within('#light:not(:target)')}}`;
  return within(':root:target') + (scheme === 'auto' ? bySystem : '');
}

interface StyledElement extends ElementInTree {
  /** The values of inherited properties, including custom ones. */
  readonly computed: CssDeclarations;
  /** The properties to write as attributes: those that differ from the parent's. */
  readonly own: CssDeclarations;
  readonly declared: CssDeclarations;
  /** A cache key that is equal for elements to which the same rules apply. */
  readonly key: string;
}

const keyOf = ({ name, attributes }: VirtualSvgElement): string =>
  name +
  [...attributes]
    .flatMap(([key, value]) => (/^(?:class|data-)/.test(key) ? `[${key}=${value}]` : []))
    .join('');

/** A cache of parsed rules by style sheet. It is shared, since every figure creates its own `SvgPrinter`. */
const parsedRules = new Map<string, readonly CssRule[]>();

function createStyler(
  css: string,
): (element: VirtualSvgElement, parent: StyledElement | null) => StyledElement {
  const rules = parsedRules.get(css) ?? parseCssRules(fonts + colors + css);
  parsedRules.set(css, rules);
  const cache = new Map<string, CssDeclarations>();
  return (element, parent) => {
    const first = parent?.element.firstChild?.getAttribute('class'); // for the ~ combinator
    const key = `${parent?.key} ${first} ${keyOf(element)}`;
    const declared = cache.get(key) ?? declarationsFor({ element, parent }, rules);
    cache.set(key, declared);
    const parentStyle = parent?.computed ?? INITIAL_STYLE;
    const specified = Object.entries({ ...Object.fromEntries(element.attributes), ...declared });
    const computed = {
      ...parentStyle,
      ...Object.fromEntries(specified.filter(([name]) => name.startsWith('--'))),
    };
    const own: Record<string, string> = {};
    for (const [name, value] of specified.filter(
      ([each]) => inheritedProperties.test(each) || each === 'opacity',
    )) {
      const resolved = resolveCssValue(value, computed).replace('transparent', 'none');
      if (resolved !== (name === 'opacity' ? '1' : parentStyle[name])) own[name] = resolved;
      if (name !== 'opacity') computed[name] = resolved;
    }
    return { element, parent, computed, own, declared, key };
  };
}

const geometryOf = ({ attributes }: VirtualSvgElement) =>
  [...attributes].filter(([key]) => geometryAttributes.test(key));

function isVisible({ element, computed, declared, own }: StyledElement): boolean {
  if (interactiveOnlyClasses.test(element.getAttribute('class') ?? '')) return false;
  if (declared['visibility'] === 'hidden' || own['opacity'] === '0') return false;
  if (element.name === 'path' && !element.getAttribute('d')) return false;
  return element.name === 'g' || computed['fill'] !== 'none' || computed['stroke'] !== 'none';
}

/**
 * Creates a serializer that styles elements with `css` in the given colour scheme. The CSS may use the custom
 * properties of colors.css.
 */
export function createSvgPrinter(css: string, scheme: SvgColorScheme): SvgPrinter {
  const style = createStyler(css);
  const svg = new VirtualSvgElement('svg');
  svg.setAttribute('font-family', 'var(--hs-font)');
  const root = style(svg, null);
  function print(element: VirtualSvgElement, parent: StyledElement): string {
    const styled = style(element, parent);
    if (!isVisible(styled)) return '';
    const { name, textContent, children } = element;
    const content = xmlText(textContent) + children.map((child) => print(child, styled)).join('');
    if (content === '' && /^(?:g|text|tspan)$/.test(name)) return '';
    const attributes =
      serializeStyle({ ...Object.fromEntries(geometryOf(element)), ...styled.own }, scheme) +
      (styled.declared['dominant-baseline'] === 'central' ? CENTRAL_BASELINE : '');
    if (name === 'g' && attributes === '') return content;
    return content === '' ? `<${name}${attributes}/>` : `<${name}${attributes}>${content}</${name}>`;
  }
  return {
    children(element, ancestors = []) {
      const parent = ancestors.reduce((above, each) => style(each, above), root);
      const styled = style(element, parent);
      const isPlain = geometryOf(element).length + Object.keys(styled.own).length === 0;
      const printed = isPlain
        ? element.children.map((child) => print(child, styled))
        : [print(element, parent)];
      return printed.filter((text) => text !== '');
    },
    file({ width, height, title, description, language, body, css: extraCss = '', isClear }) {
      const size = `width="${width}" height="${height}"`;
      const paper = serializeStyle({ fill: resolveCssValue('var(--hs-paper)', root.computed) }, scheme);
      const drawn = isClear ? body : `<rect ${size}${paper}/>${body}`;
      const rules = darkRules(drawn, scheme) + extraCss;
      return [
        `<svg xmlns="http://www.w3.org/2000/svg" ${size} viewBox="0 0 ${width} ${height}" role="img"`,
        scheme === 'target' || scheme === 'auto' ? ' id="dark"' : '',
        language ? ` xml:lang="${language}"` : '',
        `${serializeStyle(root.own, scheme)} style="font-variant-numeric:tabular-nums" xml:space="preserve">`,
        `<title>${xmlText(title)}</title>`,
        description ? `<desc>${xmlText(description)}</desc>` : '',
        rules && `<style>${rules}</style>`,
        scheme === 'auto' ? `<g id="light">${drawn}</g>` : drawn,
        '</svg>\n',
      ].join('');
    },
  };
}
