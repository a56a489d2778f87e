// Renders a lesson's Markdown as React elements. A glossary term becomes a button that explains it.
import { Fragment, createContext, createElement, use, useMemo } from 'react';
import type { ReactNode } from 'react';
import type { TermId, Text } from '../../../i18n/index.ts';
import { parseBlocks, parseLines } from './markup.ts';
import type { Markup } from '../../format/markup.ts';
import { TextWithTerms } from '../../../web/ui/terms/Term.tsx';
import { useWords } from '../../../web/ui/words.tsx';
import { markTerms, buildTermMatcher } from './glossaryTerms.ts';
import { useLessonTools } from '../lazyLessonTools.tsx';
import { withUnbrokenOptions } from './unbrokenOptions.tsx';

/** The Markdown link reference definitions of the open lesson. */
export const LinkDefinitionsContext = createContext('');

/** The attributes that make a link open in a new tab, so that the run is not lost. */
const newTab = { target: '_blank', rel: 'noreferrer' };
const tagsWithoutTerms = new Set(['a', 'strong']);

/** Wraps a rendered code span, for example in a button. `text` is its plain text. */
export type WrapCode = (text: string, code: ReactNode) => ReactNode;

/**
 * Renders parsed Markdown. `mark` finds the glossary terms in plain text, and `wrap` decorates code spans.
 */
export function renderLessonMarkup(
  nodes: readonly Markup[],
  mark?: (text: string) => Text,
  wrap?: WrapCode,
): ReactNode {
  return nodes.map((node, key) => {
    if (typeof node === 'string') return mark ? <TextWithTerms key={key} text={mark(node)} /> : node;
    const { tag, attributes, children } = node;
    const content =
      tag === 'br'
        ? null
        : tag === 'code'
          ? children.map((child) => (typeof child === 'string' ? withUnbrokenOptions(child) : null))
          : renderLessonMarkup(
              children,
              tagsWithoutTerms.has(tag) ? undefined : mark,
              tag === 'a' ? undefined : wrap,
            );
    const element = createElement(tag, { key, ...attributes, ...(tag === 'a' && newTab) }, content);
    if (tag !== 'code' || !wrap) return element;
    const text = children.filter((child) => typeof child === 'string').join('');
    return <Fragment key={key}>{wrap(text.trim(), element)}</Fragment>;
  });
}

/** Renders one line of inline Markdown, such as an answer. */
export function InlineMarkdown({ text }: { readonly text: string }) {
  const definitions = use(LinkDefinitionsContext);
  return useMemo(() => renderLessonMarkup(parseLines([text], { definitions }).flat()), [text, definitions]);
}

interface Props {
  readonly text: readonly string[];
  readonly wrap?: WrapCode | undefined;
  /** Whether glossary terms become buttons. A tour turns this off, because it explains its terms itself. */
  readonly hasTerms?: boolean;
}

export function Prose({ text, wrap, hasTerms = true }: Props) {
  const words = useWords();
  const glossary = useLessonTools(hasTerms)?.glossaryOf(words);
  const definitions = use(LinkDefinitionsContext);
  const terms = useMemo(() => glossary && buildTermMatcher(glossary), [glossary]);
  const blocks = useMemo(() => parseBlocks(text, { definitions }), [text, definitions]);
  const markedTerms = new Set<TermId>();
  return (
    blocks.length > 0 && (
      <div className="prose">
        {renderLessonMarkup(
          blocks,
          hasTerms && terms ? (each) => markTerms(each, terms, markedTerms) : undefined,
          wrap,
        )}
      </div>
    )
  );
}
