import { useMemo, useState } from 'react';
import { shortenPair, truncate } from '@config-guardian/values';
import type { ApiSchemas } from '../api/client';
import { type ChangeLocation, formatChangePath, referenceSuffix } from '../json/pointer-labels';
import { formatSecretChange } from '../json/secret-references';
import { textChangeOf } from '../json/text-values';
import { useIsPlainData } from './plain-data-context';
import { LineDiff, type ShownHunk, TextDiff } from './line-diff';
import { useMaskedSides } from './masked-values';
import { UserText } from './user-text';

export interface DisplayChange extends ChangeLocation {
  /** The old and new values as JSON. `before` is undefined for an added value, and `after` for a removed one. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
  /** The server's diff of a text, in previews that omit long values. */
  readonly hunks?: readonly ShownHunk[] | undefined;
}

/** Converts the changes in an API response. */
export const toChanges = (changes: readonly ApiSchemas['ChangeDto'][]): readonly DisplayChange[] =>
  changes.map(({ before, after, ...position }) => ({ ...position, before: before?.text, after: after?.text }));

/** Placeholders for values that the server omitted because of their length. */
const [longValuePlaceholder, otherLongValuePlaceholder] = ['(a long value)', '(another long value)'];

/**
 * Converts the change preview of a version. The content of a created or deleted config is omitted, because the list
 * already shows that the config was created or deleted.
 */
export const toPreviewChanges = (changes: readonly ApiSchemas['ShownChangeDto'][]): readonly DisplayChange[] =>
  changes
    .filter(({ pointer, kind }) => pointer !== '' || kind === 'changed')
    .map(({ pointer, positions, kind, before, after, hunks }) => ({
      pointer,
      positions,
      ...(hunks && { hunks }),
      ...(kind !== 'added' && { before: before?.text ?? longValuePlaceholder }),
      ...(kind !== 'removed' && {
        after: after?.text ?? (kind === 'changed' && !before ? otherLongValuePlaceholder : longValuePlaceholder),
      }),
    }));

/** The schema that a config is validated against. */
export type SchemaRef = ApiSchemas['NamedSchemaDto'];

interface ChangeListProps {
  /** If the config is a single value, the key decides whether it is masked as a password. */
  readonly configKey: string | undefined;
  readonly changes: readonly DisplayChange[];
  /** The schemas before and after. If they differ, that is listed first. */
  readonly schemas?: readonly [before: SchemaRef | null, after: SchemaRef | null] | undefined;
  /** Whether `$template` is an ordinary field. Defaults to that of the surrounding config. */
  readonly isPlainData?: boolean | undefined;
}

const maxCollapsedChanges = 8;
const maxValueLength = 200;

type OptionalText = string | undefined;

/** Truncates two values so that the part where they differ stays visible. An undefined value stays undefined. */
export const shortenSides = (
  left: OptionalText,
  right: OptionalText,
  maxLength: number,
): readonly [OptionalText, OptionalText] =>
  left === undefined || right === undefined
    ? [left && truncate(left, maxLength), right && truncate(right, maxLength)]
    : shortenPair(left, right, maxLength);

export const schemaOf = ({
  schemaId,
  schemaName,
  schemaVersion,
}: Pick<ApiSchemas['RevisionItemDto'], 'schemaId' | 'schemaName' | 'schemaVersion'>): SchemaRef => ({
  id: schemaId,
  name: schemaName,
  version: schemaVersion,
});

export const isSchemaChanged = (before: SchemaRef | null, after: SchemaRef | null): boolean =>
  before !== null && after !== null && (before.id !== after.id || before.version !== after.version);

const Schema = ({ name, version }: SchemaRef) => (
  <>
    <UserText>{name ?? 'a deleted schema'}</UserText> (version {version})
  </>
);

/** For example, `schema: web service (version 1) → gateway (version 4)`. */
export const SchemaChange = ({ before, after }: { before: SchemaRef; after: SchemaRef }) => (
  <>
    schema:{' '}
    <del>
      <Schema {...before} />
    </del>
    {' → '}
    <ins>
      <Schema {...after} />
    </ins>
  </>
);

interface ChangeLineProps extends DisplayChange, Pick<ChangeListProps, 'configKey'> {
  readonly isPlainData: boolean;
}

function ValueChange({ configKey, isPlainData, ...change }: ChangeLineProps) {
  const { sides, revealButton } = useMaskedSides(change, { key: configKey, pointer: change.pointer });
  const { pointer, positions, before, after } = formatSecretChange({ ...change, ...sides }, isPlainData);
  const [isFull, setIsFull] = useState(false);
  const [beforeText, afterText] = shortenSides(before, after, isFull ? Infinity : maxValueLength);
  const removedLabel = afterText === undefined ? 'removed: ' : '';
  return (
    <>
      <b>
        <UserText>{formatChangePath({ pointer, positions })}</UserText>
      </b>{' '}
      {beforeText === undefined ? 'new: ' : removedLabel}
      {beforeText !== undefined && (
        <del>
          <UserText isCode>{beforeText}</UserText>
        </del>
      )}
      {beforeText !== undefined && afterText !== undefined && ' → '}
      {afterText !== undefined && (
        <ins>
          <UserText isCode>{afterText}</UserText>
        </ins>
      )}
      {revealButton}
      {(beforeText !== before || afterText !== after) && (
        <>
          {' '}
          <button type="button" className="link" onClick={() => setIsFull(true)}>
            Show in full
          </button>
        </>
      )}
    </>
  );
}

/** Shows a change of a multi-line text as a diff, and any other change on one line. */
export function ChangeLine(props: ChangeLineProps) {
  const { configKey, pointer, positions, before, after, hunks, isPlainData } = props;
  const location = { key: configKey, pointer };
  const texts = useMemo(() => textChangeOf(before, after, isPlainData), [before, after, isPlainData]);
  const renderDiff = () => {
    if (texts) return <TextDiff {...texts} location={location} />;
    // If the server's diff has no hunks, the lines are equal and only the kind of text has changed.
    if (hunks?.length === 0) return `switched between plain text and ${isPlainData ? 'object' : 'template'}`;
    return hunks && <LineDiff hunks={hunks} location={location} />;
  };
  const diff = renderDiff();
  if (!diff) return <ValueChange {...props} />;
  const textPointer = isPlainData ? pointer : pointer.replace(referenceSuffix, '');
  return (
    <>
      {textPointer !== '' && (
        <b>
          <UserText>{formatChangePath({ pointer: textPointer, positions })}</UserText>{' '}
        </b>
      )}
      {before === undefined ? 'new:' : after === undefined && 'removed:'}
      {diff}
    </>
  );
}

/** Lists the added, removed and changed values. */
export function ChangeList({
  configKey,
  changes,
  schemas: [before, after] = [null, null],
  isPlainData,
}: ChangeListProps) {
  const isInPlainData = useIsPlainData();
  const [isExpanded, setIsExpanded] = useState(changes.length <= maxCollapsedChanges + 2);
  return (
    <ul className="changes">
      {before && after && isSchemaChanged(before, after) && (
        <li>
          <SchemaChange before={before} after={after} />
        </li>
      )}
      {(isExpanded ? changes : changes.slice(0, maxCollapsedChanges)).map((change) => (
        <li key={`${change.pointer} ${change.before === undefined} ${change.after === undefined}`}>
          <ChangeLine {...change} configKey={configKey} isPlainData={isPlainData ?? isInPlainData} />
        </li>
      ))}
      {!isExpanded && (
        <li>
          <button type="button" className="link" onClick={() => setIsExpanded(true)}>
            and {changes.length - maxCollapsedChanges} more
          </button>
        </li>
      )}
    </ul>
  );
}
