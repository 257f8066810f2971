import { json } from '@codemirror/lang-json';
import { MergeView, unifiedMergeView } from '@codemirror/merge';
import { EditorState } from '@codemirror/state';
import { EditorView, lineNumbers } from '@codemirror/view';
import { useMediaQuery } from '@mantine/hooks';
import { useEffect, useMemo, useRef, useState } from 'react';
import { changesBetween } from '../../json/json-changes';
import { parseJson } from '../../json/json-tree';
import { maskDocuments } from '../../json/masked-json';
import { formatSecretReferences } from '../../json/secret-references';
import { textChangeOf } from '../../json/text-values';
import { alignTrailingCommas } from '../../json/trailing-commas';
import { useIsPlainData } from '../../ui/plain-data-context';
import { ChangeList } from '../../ui/change-list';
import { RevealButton } from '../../ui/masked-values';
import { editorTheme } from './editor-theme';

interface DiffViewProps {
  /** If the document is a single value, the key decides whether it is masked as a password. */
  readonly configKey: string | undefined;
  readonly before: string;
  readonly after: string;
  /** The accessible names of the two sides. */
  readonly labels: readonly [before: string, after: string];
  /** Whether a `ChangeList` on the page already shows the changed lines of texts. */
  readonly areChangesListed?: boolean;
}

const collapseUnchanged = { margin: 3, minSize: 6 };
/** Fall back to an approximate diff after the timeout. */
const diffConfig = { scanLimit: 5_000, timeout: 500 };

/** Compares two JSON documents. Multi-line texts are compared by lines, because JSON puts each on a single line. */
export function DiffView({ areChangesListed = false, ...props }: DiffViewProps) {
  const { configKey, before, after, labels } = props;
  const isPlainData = useIsPlainData();
  const isTextConfig = useMemo(
    () => textChangeOf(before, after, isPlainData) !== undefined,
    [before, after, isPlainData],
  );
  const textChanges = useMemo(() => {
    const mayHaveMultilineStrings = (json: string): boolean => json.includes('\\n');
    if (areChangesListed || ![before, after].some(mayHaveMultilineStrings)) return [];
    const [beforeRoot, afterRoot] = [parseJson(before).root, parseJson(after).root];
    const changes = beforeRoot && afterRoot ? changesBetween(beforeRoot, afterRoot) : [];
    return changes.filter((change) => textChangeOf(change.before, change.after));
  }, [areChangesListed, before, after]);
  return (
    <>
      {!isTextConfig && <JsonDiff {...props} />}
      {(textChanges.length > 0 || (isTextConfig && !areChangesListed)) && (
        <div>
          <b>{labels.join(' → ')}</b>
          {textChanges.length > 0 ? (
            <ChangeList configKey={configKey} changes={textChanges} />
          ) : (
            <p>The texts are identical.</p>
          )}
        </div>
      )}
    </>
  );
}

/** A side-by-side diff, or a unified diff on narrow screens. */
function JsonDiff({ configKey, labels: [beforeLabel, afterLabel], ...texts }: DiffViewProps) {
  const isPlainData = useIsPlainData();
  const [isRevealed, setIsRevealed] = useState(false);
  const [shownBefore, shownAfter] = useMemo(
    () =>
      isRevealed
        ? [texts.before, texts.after]
        : maskDocuments(texts.before, texts.after, { key: configKey, pointer: '' }),
    [isRevealed, texts.before, texts.after, configKey],
  );
  const hasMasks = shownBefore !== texts.before || shownAfter !== texts.after;
  const { before, after } = useMemo(
    () => ({
      before: formatSecretReferences(alignTrailingCommas(shownBefore, texts.before, texts.after), isPlainData),
      after: formatSecretReferences(alignTrailingCommas(shownAfter, texts.after, texts.before), isPlainData),
    }),
    [shownBefore, shownAfter, texts.before, texts.after, isPlainData],
  );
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
      {hasMasks && (
        <div className="difference-foot">
          <RevealButton onClick={() => setIsRevealed(true)} />
        </div>
      )}
    </div>
  );
}
