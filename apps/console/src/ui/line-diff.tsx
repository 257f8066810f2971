import {
  diffLines,
  formatCount,
  type LineHunk,
  maskHunk,
  sliceWellFormed,
  type ValueLocation,
} from '@config-guardian/values';
import { Fragment, useMemo, useState } from 'react';
import type { TextChange } from '../json/text-values';
import { RevealButton } from './masked-values';
import { revealBidiControls } from './user-text';

interface Row {
  readonly sign: string;
  readonly beforeLine: number | undefined;
  readonly afterLine: number | undefined;
  readonly text: string;
  readonly ending: string;
  readonly startsHunk: boolean;
}

/** Rendering is limited, so that a diff of a large text does not freeze the page. */
const [firstPageSize, pageSize, maxLineLength] = [100, 1_000, 2_000];

const lineEndings = [
  { name: 'CRLF', characters: '\r\n' },
  { name: 'LF', characters: '\n' },
];

/** Each line of a hunk starts with its sign: `+`, `-`, or a space if it is unchanged. */
function rowsOf(hunks: readonly LineHunk[]): readonly Row[] {
  return hunks.flatMap(({ beforeLine, afterLine, lines }) =>
    lines.map((line, position) => {
      const sign = line.charAt(0);
      const ending = lineEndings.find(({ characters }) => line.endsWith(characters));
      return {
        sign,
        beforeLine: sign === '+' ? undefined : beforeLine++,
        afterLine: sign === '-' ? undefined : afterLine++,
        text: line.slice(1, line.length - (ending?.characters.length ?? 0)),
        ending: ending?.name ?? '',
        startsHunk: position === 0,
      };
    }),
  );
}

const characterNames: Readonly<Record<string, string>> = { '\r': 'CR', '\ufeff': 'BOM' };
const invisibleCharacter = /(?!\t)[\p{Cc}\u00a0\u00ad\u200b\u2028\u2029\ufeff]/gu;

const revealInvisible = (text: string): string =>
  revealBidiControls(text).replace(
    invisibleCharacter,
    (character) =>
      `⟨${characterNames[character] ?? `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`}⟩`,
  );

function LineText({ text }: { readonly text: string }) {
  const [isFull, setIsFull] = useState(false);
  if (isFull || text.length <= maxLineLength) return revealInvisible(text);
  return (
    <>
      {revealInvisible(sliceWellFormed(text, 0, maxLineLength))}…{' '}
      <button type="button" className="link" onClick={() => setIsFull(true)}>
        Show the whole line
      </button>
    </>
  );
}

/** `isCut` is set if the server shortened a line of the hunk, or omitted what follows it. */
export type ShownHunk = LineHunk & { readonly isCut?: boolean };

interface LineDiffProps {
  readonly hunks: readonly ShownHunk[];
  /** The name of the text's field can make all of it a password. */
  readonly location: ValueLocation;
}

/** A unified diff with line numbers. It masks plain passwords until the user asks to see them. */
export function LineDiff({ hunks, location: { key, pointer } }: LineDiffProps) {
  const isCut = hunks.some((hunk) => hunk.isCut);
  const [visibleCount, setVisibleCount] = useState(firstPageSize);
  const [isRevealed, setIsRevealed] = useState(false);
  const { rows, hasMasks } = useMemo(() => {
    const shown = isRevealed ? hunks : hunks.map((hunk) => maskHunk(hunk, { key, pointer }));
    const isMasked = ({ lines }: LineHunk, position: number) => lines.join('') !== hunks[position]?.lines.join('');
    return { rows: rowsOf(shown), hasMasks: shown.some(isMasked) };
  }, [hunks, isRevealed, key, pointer]);
  const hasMixedEndings = ['LF', 'CRLF'].every((name) => rows.some(({ ending }) => ending === name));
  const hiddenCount = rows.length - visibleCount;
  const noteOf = ({ sign, text, ending }: Row): string => {
    if (sign === ' ') return '';
    const notes = [
      /[ \t]/.test(text.slice(-1)) && 'trailing whitespace',
      ending === '' ? 'no newline at end of file' : hasMixedEndings && ending,
    ];
    return notes.filter(Boolean).join(', ');
  };
  if (rows.length === 0 && !isCut) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Keyboard users must be able to scroll it.
    <div className="line-diff" role="group" aria-label="Changed lines" tabIndex={0}>
      {rows.slice(0, visibleCount).map((row, position) => (
        <Fragment key={`${row.beforeLine} ${row.afterLine}`}>
          {row.startsHunk && position > 0 && <div className="line-diff-gap">…</div>}
          <div className="line-diff-row" data-sign={row.sign}>
            <span>{row.beforeLine}</span>
            <span>{row.afterLine}</span>
            <span>{row.sign}</span>
            <code>
              <LineText text={row.text} />
              {noteOf(row) && <small>{noteOf(row)}</small>}
            </code>
          </div>
        </Fragment>
      ))}
      {hasMasks && (
        <div className="line-diff-gap">
          <RevealButton onClick={() => setIsRevealed(true)} />
        </div>
      )}
      {hiddenCount > 0 ? (
        <div className="line-diff-gap">
          <button type="button" className="link" onClick={() => setVisibleCount(visibleCount + pageSize)}>
            and {formatCount(hiddenCount, 'more line')}
          </button>
        </div>
      ) : (
        isCut && <div className="line-diff-gap">This preview is shortened.</div>
      )}
    </div>
  );
}

/** Diffs two texts, and says if the change turns the substitution of secrets on or off. */
export function TextDiff({ before, after, location }: TextChange & Pick<LineDiffProps, 'location'>) {
  const [beforeText, afterText] = [before?.text ?? '', after?.text ?? ''];
  const hunks = useMemo(() => diffLines(beforeText, afterText), [beforeText, afterText]);
  return (
    <>
      {after && after.isTemplate !== (before?.isTemplate ?? false) && (
        <div className="hint">
          {after.isTemplate
            ? 'Becomes a template: services receive secrets in place of its placeholders.'
            : 'Is no longer a template: services receive its placeholders as they are written.'}
        </div>
      )}
      <LineDiff hunks={hunks} location={location} />
    </>
  );
}
