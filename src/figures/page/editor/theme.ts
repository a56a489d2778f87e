// The CodeMirror theme of the text field. The page's style sheets do not reach into its shadow root, but
// their custom properties do.
import { EditorView } from '@codemirror/view';

const wavyUnderline = (colour: string) => ({
  backgroundImage: 'none',
  textDecorationLine: 'underline',
  textDecorationStyle: 'wavy',
  textDecorationColor: `var(--hs-${colour})`,
  textDecorationSkipInk: 'none',
  textUnderlineOffset: '4px',
});

export const theme = EditorView.theme({
  '&': { height: '100%', fontSize: 'var(--text)' },
  '&.cm-focused': { outline: '2px solid var(--hs-focus)', outlineOffset: '-2px' },
  '.cm-scroller': { fontFamily: 'var(--hs-mono)', lineHeight: '1.75', fontVariantLigatures: 'none' },
  '.cm-content': { padding: '14px 0', caretColor: 'var(--hs-ink)' },
  '.cm-line': { padding: '0 12px 0 8px' },
  '.cm-gutters': { border: 'none', backgroundColor: 'transparent', color: 'var(--hs-quiet)' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 6px 0 16px' },
  '.cm-activeLine, .cm-activeLineGutter': {
    backgroundColor: 'color-mix(in srgb, var(--hs-ink) 5%, transparent)',
  },
  '.cm-placeholder': { color: 'var(--hs-quiet)' },
  '.verb': { color: 'var(--hs-focus)', fontWeight: '700' },
  '.quoted': { color: 'var(--hs-agreed)' },
  '.comment': { color: 'var(--hs-quiet)' },
  '.cm-lintRange-error': wavyUnderline('failed'),
  '.cm-lintRange-warning': { ...wavyUnderline('suspected'), textDecorationStyle: 'dashed' },
  '.cm-tooltip': {
    maxWidth: 'min(420px, 90vw)',
    border: '1px solid var(--hs-hairline)',
    borderRadius: '6px',
    backgroundColor: 'var(--hs-surface)',
    boxShadow: '0 8px 28px rgb(0 0 0 / 10%)',
    color: 'var(--hs-ink)',
    font: '14px/1.45 var(--hs-font)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    maxWidth: 'inherit',
    maxHeight: '14em',
    fontFamily: 'var(--hs-mono)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--hs-focus)',
    color: 'var(--hs-paper)',
  },
});
