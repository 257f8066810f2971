import { json } from '@codemirror/lang-json';
import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { useMediaQuery } from '@mantine/hooks';
import { useEffect, useRef } from 'react';
import { sayingSecrets } from '../json/secret-references';
import { editorLook } from './editor-look';

interface DifferenceProps {
  readonly before: string;
  readonly after: string;
  /** The accessible names of the two sides. */
  readonly labels: readonly [before: string, after: string];
}

const collapseUnchanged = { margin: 3, minSize: 6 };
/** Fall back to an approximate diff after the timeout. */
const diffConfig = { scanLimit: 5_000, timeout: 500 };

/** A side-by-side diff, or a unified diff on narrow screens. */
export function Difference({ labels: [beforeLabel, afterLabel], ...texts }: DifferenceProps) {
  const [before, after] = [sayingSecrets(texts.before), sayingSecrets(texts.after)];
  const place = useRef<HTMLDivElement>(null);
  const isNarrow = useMediaQuery('(max-width: 48em)', false, { getInitialValueInEffect: false });
  useEffect(() => {
    const parent = place.current;
    if (!parent) return undefined;
    const shown = (label: string) => [
      ...[lineNumbers(), json(), editorLook, EditorView.lineWrapping, EditorState.readOnly.of(true)],
      EditorView.contentAttributes.of({ 'aria-label': label, 'aria-readonly': 'true', tabindex: '0' }),
    ];
    const view = isNarrow
      ? new EditorView({
          parent,
          doc: after,
          extensions: [
            ...shown(`${afterLabel}, unified diff`),
            unifiedMergeView({ original: before, mergeControls: false, collapseUnchanged, diffConfig }),
          ],
        })
      : new MergeView({
          parent,
          a: { doc: before, extensions: shown(beforeLabel) },
          b: { doc: after, extensions: shown(afterLabel) },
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
      <div ref={place} />
    </div>
  );
}
