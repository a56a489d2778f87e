// Syntax highlighting for code blocks with highlight.js, which writes classes and no inline styles.
// Transcripts have their own grammar.
import hljs from 'highlight.js/lib/common';
import { escapeHtml } from '../../runs/escapeHtml.ts';

hljs.registerLanguage('transcript', () => ({
  contains: [
    { scope: 'comment', begin: /(?<!\S)#/, end: /$/ },
    { scope: 'meta', begin: /^----$/, end: /\n$/ }, // the results, up to an empty line
    { scope: 'keyword', match: /^[a-z][\w-]*/ },
    { scope: 'attr', match: /(?<= )[\w-]+(?==)/ },
    { scope: 'number', match: /(?<=[ =])\d[\d.]*(?:ms|s|%)?(?!\S)/ },
    { scope: 'string', match: /"[^"\n]*"/ },
  ],
}));

/**
 * Recognizes a transcript by its first statement. GitHub has no such language, so the docs mark transcripts
 * as `text`.
 */
const TRANSCRIPT_START = /^(?:#.*\n+)*(?:cluster|sentinel|replication|standalone)(?: [\w-]+=.*)?\n/;

export function highlight(code: string, declaredLanguage: string): string {
  const language =
    /^(?:te?xt)?$/.test(declaredLanguage) && TRANSCRIPT_START.test(code) ? 'transcript' : declaredLanguage;
  return hljs.getLanguage(language) ? hljs.highlight(code, { language }).value : escapeHtml(code);
}
