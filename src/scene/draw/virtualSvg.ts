// A minimal virtual DOM of SVG elements (a sheet), so that the drawing functions run without a browser.
// svgPrinter.ts serializes it.
// Source: the part of the DOM that d3 and those functions use.
// Boundary: a picture is drawn once, from nothing, so elements are never removed or reordered.

const DOCUMENT_POSITION_FOLLOWING = 4;

export class VirtualSvgElement {
  readonly namespaceURI = 'http://www.w3.org/2000/svg';
  readonly ownerDocument = { createElementNS: (_: string, name: string) => new VirtualSvgElement(name) };
  readonly dataset: Record<string, string> = {};
  readonly children: VirtualSvgElement[] = [];
  readonly name: string;
  readonly attributes = new Map<string, string>();
  textContent = '';

  constructor(name: string) {
    this.name = name;
  }

  get firstChild(): VirtualSvgElement | null {
    return this.children[0] ?? null;
  }

  getAttribute(name: string): string | null {
    return this.attributes.get(name) ?? null;
  }
  setAttribute(name: string, value: unknown): void {
    this.attributes.set(name, String(value));
  }
  removeAttribute(name: string): void {
    this.attributes.delete(name);
  }

  appendChild(child: VirtualSvgElement): VirtualSvgElement {
    return this.insertBefore(child, null);
  }
  insertBefore(child: VirtualSvgElement, next: VirtualSvgElement | null): VirtualSvgElement {
    this.children.splice(next ? this.children.indexOf(next) : this.children.length, 0, child);
    return child;
  }
  compareDocumentPosition(): number {
    return DOCUMENT_POSITION_FOLLOWING;
  }

  querySelector(selector: string): VirtualSvgElement | null {
    return this.querySelectorAll(selector)[0] ?? null;
  }
  /**
   * Returns the matching descendants. A selector may be a tag name, a class, both, or a chain of children:
   * `g.hs-node > g.hs-scaled`.
   */
  querySelectorAll(selector: string): VirtualSvgElement[] {
    const [first = '', ...children] = selector.split(' > ');
    const found = this.#within().filter((element) => element.#is(first));
    return children.reduce(
      (parents, child) => parents.flatMap((parent) => parent.children.filter((each) => each.#is(child))),
      found,
    );
  }

  #within(): VirtualSvgElement[] {
    return this.children.flatMap((child) => [child, ...child.#within()]);
  }
  #is(selector: string): boolean {
    const [, name, wanted] = /^(\w*)(?:\.([\w-]+))?$/.exec(selector) ?? [];
    if (name === undefined) throw new Error(`a sheet cannot look for ${selector}`);
    const classes = this.getAttribute('class')?.split(' ') ?? [];
    return (name === '' || name === this.name) && (wanted === undefined || classes.includes(wanted));
  }
}
