import { json } from '@codemirror/lang-json';
import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { useMediaQuery } from '@mantine/hooks';
import { useEffect, useRef } from 'react';
import { formatSecretReferences } from '../json/secret-references';
import { editorTheme } from './editor-theme';

interface DiffViewProps {
  readonly before: string;
  readonly after: string;
  /** The accessible names of the two sides. */
  readonly labels: readonly [before: string, after: string];
}

const collapseUnchanged = { margin: 3, minSize: 6 };
/** Fall back to an approximate diff after the timeout. */
const diffConfig = { scanLimit: 5_000, timeout: 500 };

/** A side-by-side diff, or a unified diff on narrow screens. */
export function DiffView({ labels: [beforeLabel, afterLabel], ...texts }: DiffViewProps) {
  const [before, after] = [formatSecretReferences(texts.before), formatSecretReferences(texts.after)];
  const container = useRef<HTMLDivElement>(null);
  const isNarrow = useMediaQuery('(max-width: 48em)', false, { getInitialValueInEffect: false });
  useEffect(() => {
    const parent = container.current;
    if (!parent) return undefined;
    const extensionsFor = (label: string) => [
      lineNumbers(),
      json(),
      editorTheme,
      EditorView.lineWrapping,
      EditorState.readOnly.of(true),
      EditorView.contentAttributes.of({ 'aria-label': label, 'aria-readonly': 'true', tabindex: '0' }),
    ];
    const view = isNarrow
      ? new EditorView({
          parent,
          doc: after,
          extensions: [
            ...extensionsFor(`${afterLabel}, unified diff`),
            unifiedMergeView({ original: before, mergeControls: false, collapseUnchanged, diffConfig }),
          ],
        })
      : new MergeView({
          parent,
          a: { doc: before, extensions: extensionsFor(beforeLabel) },
          b: { doc: after, extensions: extensionsFor(afterLabel) },
          collapseUnchanged,
          diffConfig,
          gutter: false,
        });
    return () => view.destroy();
  }, [before, after, beforeLabel, afterLabel, isNarrow]);
  return (
    <div className="difference">
      {!isNarrow && (
        <div className="difference-heads">
          <span>{beforeLabel}</span>
          <span>{afterLabel}</span>
        </div>
      )}
      <div ref={container} />
    </div>
  );
}
