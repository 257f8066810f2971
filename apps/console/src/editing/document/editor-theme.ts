import { bidiIsolates, HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView, highlightSpecialChars } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const syntaxColors = HighlightStyle.define([
  {
    tag: [tags.propertyName, tags.tagName, tags.definition(tags.variableName), tags.standard(tags.variableName)],
    color: 'var(--console-name)',
  },
  { tag: [tags.string, tags.quote], color: 'var(--console-string)' },
  { tag: [tags.number, tags.attributeName], color: 'var(--console-number)' },
  { tag: [tags.bool, tags.null, tags.keyword, tags.atom, tags.heading], color: 'var(--console-word)' },
  { tag: tags.comment, color: 'var(--mantine-color-dimmed)' },
]);

const panel = { background: 'var(--mantine-color-body)', color: 'var(--mantine-color-text)' };

/** Uses the page's CSS variables, so one theme covers both light and dark mode. */
export const editorTheme = [
  syntaxHighlighting(syntaxColors),
  // Highlight invisible characters, because some of them reverse the text direction.
  highlightSpecialChars(),
  // Keeps the colon and value in order after a field name in Arabic or Hebrew.
  bidiIsolates(),
  EditorView.theme({
    '&': { ...panel, fontSize: '0.9rem', border: '1px solid var(--console-line)', borderRadius: '8px' },
    '&.cm-focused': { outline: '2px solid var(--mantine-color-anchor)' },
    '.cm-content': { fontFamily: 'var(--mantine-font-family-monospace)', caretColor: 'var(--mantine-color-text)' },
    '.cm-cursor': { borderLeftColor: 'var(--mantine-color-text)' },
    '.cm-gutters': {
      background: 'var(--console-sunken)',
      color: 'var(--mantine-color-dimmed)',
      borderRight: '1px solid var(--console-line)',
      borderRadius: '8px 0 0 8px',
    },
    '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'transparent' },
    '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
      background: 'color-mix(in srgb, var(--mantine-color-anchor) 25%, transparent)',
    },
    '.cm-tooltip, .cm-panels': { ...panel, border: '1px solid var(--console-line)' },
    '.cm-tooltip': { borderRadius: '6px', boxShadow: '0 4px 16px rgb(0 0 0 / 20%)' },
    '.cm-tooltip-hover, .cm-tooltip.cm-completionInfo': {
      maxWidth: '30rem',
      padding: '0.4rem 0.7rem',
      whiteSpace: 'pre-line',
    },
    '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '0.25rem 0.7rem' },
    '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--mantine-color-indigo-8)', color: '#fff' },
    '.cm-panels input, .cm-panels button': { color: 'inherit', background: 'var(--console-sunken)' },
    '.cm-foldPlaceholder': { ...panel, border: '1px solid var(--console-line)', padding: '0 0.4em' },
    '.cm-deletedChunk, &.cm-merge-a .cm-changedLine': { backgroundColor: 'var(--console-removed)' },
    '&.cm-merge-b .cm-changedLine, .cm-insertedLine': {
      backgroundColor: 'var(--console-added)',
    },
    // Isolate deleted lines too, because `bidiIsolates` does not cover them.
    '.cm-deletedLine span': { unicodeBidi: 'isolate' },
    '.cm-deletedText, .cm-changedText': {
      background: 'color-mix(in srgb, var(--mantine-color-text) 6%, transparent) !important',
      textDecoration: 'underline',
    },
    // Replaces the default glyph, which few fonts have.
    '.cm-collapsedLines::before, .cm-collapsedLines::after': { content: '"…" !important' },
    '.cm-collapsedLines': { ...panel, background: 'var(--console-sunken)', color: 'var(--mantine-color-dimmed)' },
  }),
];
