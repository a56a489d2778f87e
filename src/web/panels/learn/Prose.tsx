// The Markdown of a lesson as elements. A word that the glossary has is a button that explains it.
import { Fragment, createContext, createElement, use, useMemo } from 'react';
import type { ReactNode } from 'react';
import type { TermId, Text } from '../../../i18n';
import { parseBlocks, parseLines } from '../../../lessons/format/markdown';
import type { Markup } from '../../../lessons/format/markdown';
import { Words } from '../../ui/Term';
import { useWords } from '../../ui/words';
import { markTerms, termsOf } from './terms';
import { glossaries } from '../../../i18n/glossaries';

/** The link definitions of the open lesson. */
export const Definitions = createContext('');

/** A link opens beside the lesson, so the run is not lost. */
const newTab = { target: '_blank', rel: 'noreferrer' };
const withoutTerms = new Set(['a', 'strong']);

/** A line would otherwise break after the hyphens of an option, and nobody could tell how to type it. */
export const withWholeOptions = (code: string): ReactNode =>
  code.split(/(--[\w-]{1,24})/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} className="option">
        {part}
      </span>
    ),
  );

/** Puts something around a piece of code. */
export type WrapCode = (text: string, code: ReactNode) => ReactNode;

export function render(nodes: readonly Markup[], mark?: (text: string) => Text, wrap?: WrapCode): ReactNode {
  return nodes.map((node, key) => {
    if (typeof node === 'string') return mark ? <Words key={key} text={mark(node)} /> : node;
    const { tag, attributes, children } = node;
    const content =
      tag === 'br'
        ? null
        : tag === 'code'
          ? children.map((child) => (typeof child === 'string' ? withWholeOptions(child) : null))
          : render(children, withoutTerms.has(tag) ? undefined : mark, tag === 'a' ? undefined : wrap);
    const element = createElement(tag, { key, ...attributes, ...(tag === 'a' && newTab) }, content);
    if (tag !== 'code' || !wrap) return element;
    const text = children.filter((child) => typeof child === 'string').join('');
    return <Fragment key={key}>{wrap(text.trim(), element)}</Fragment>;
  });
}

/** One line, such as an answer. */
export function Line({ text }: { readonly text: string }) {
  const definitions = use(Definitions);
  return useMemo(() => render(parseLines([text], { definitions }).flat()), [text, definitions]);
}

interface Props {
  readonly text: readonly string[];
  readonly wrap?: WrapCode | undefined;
  /** A tour explains its words itself. */
  readonly hasTerms?: boolean;
}

export function Prose({ text, wrap, hasTerms = true }: Props) {
  const glossary = glossaries[useWords().language];
  const definitions = use(Definitions);
  const terms = useMemo(() => termsOf(glossary), [glossary]);
  const blocks = useMemo(() => parseBlocks(text, { definitions }), [text, definitions]);
  const known = new Set<TermId>();
  return (
    blocks.length > 0 && (
      <div className="prose">
        {render(blocks, hasTerms ? (each) => markTerms(each, terms, known) : undefined, wrap)}
      </div>
    )
  );
}
