import { useState } from 'react';
import { shortenPair, truncate, unescapeToken } from '@config-guardian/values';
import type { ApiSchemas } from '../api/client';
import { formatSecretChange } from '../json/secret-references';
import { UserText } from './user-text';

interface ChangeLocation {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[] | undefined;
}

export interface DisplayChange extends ChangeLocation {
  /** As JSON. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** Converts the changes in an API response. */
export const toChanges = (changes: readonly ApiSchemas['ChangeDto'][]): readonly DisplayChange[] =>
  changes.map(({ before, after, ...position }) => ({ ...position, before: before?.text, after: after?.text }));

/** Placeholders for values that the server omitted because of their length. */
const [long, otherLong] = ['(a long value)', '(another long value)'];

/**
 * Converts a version's change preview. The full content of a created or deleted config is omitted, because its key says
 * enough.
 */
export const toPreviewChanges = (changes: readonly ApiSchemas['ShownChangeDto'][]): readonly DisplayChange[] =>
  changes
    .filter(({ pointer, kind }) => pointer !== '' || kind === 'changed')
    .map(({ pointer, positions, kind, before, after }) => ({
      pointer,
      positions,
      ...(kind !== 'added' && { before: before?.text ?? long }),
      ...(kind !== 'removed' && { after: after?.text ?? (kind === 'changed' && !before ? otherLong : long) }),
    }));

/** The schema that a config is validated against. */
export interface SchemaRef {
  readonly id: string | null;
  /** Null if the schema has since been deleted. */
  readonly name: string | null;
  readonly version: number;
}

interface ChangeListProps {
  readonly changes: readonly DisplayChange[];
  /** The schemas before and after. If they differ, that is listed first. */
  readonly schemas?: readonly [before: SchemaRef | null, after: SchemaRef | null] | undefined;
}

const collapsedCount = 8;
const maxValueLength = 200;

/** Formats `/pool/max` as `pool › max`. */
export const formatPointer = (pointer: string): string => formatChangePath({ pointer });

/** Formats `/rules/16/share` as `rules › entry 17 › share`, because forms number list entries from 1. */
export const formatChangePath = ({ pointer, positions = [] }: ChangeLocation): string =>
  pointer
    .split('/')
    .slice(1)
    .map((part, position) => (positions.includes(position) ? `entry ${Number(part) + 1}` : unescapeToken(part)))
    .join(' › ') || 'the whole value';

type Side = string | undefined;

/** Truncates two values around their difference. A missing side stays undefined. */
export const shortenSides = (left: Side, right: Side, maxLength: number): readonly [Side, Side] =>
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

function ChangeLine({ pointer, positions, before, after }: DisplayChange) {
  const [isFull, setIsFull] = useState(false);
  const [old, next] = shortenSides(before, after, isFull ? Infinity : maxValueLength);
  return (
    <li>
      <b>
        <UserText>{formatChangePath({ pointer, positions })}</UserText>
      </b>{' '}
      {old === undefined ? 'new: ' : next === undefined ? 'removed: ' : ''}
      {old !== undefined && (
        <del>
          <UserText isCode>{old}</UserText>
        </del>
      )}
      {old !== undefined && next !== undefined && ' → '}
      {next !== undefined && (
        <ins>
          <UserText isCode>{next}</UserText>
        </ins>
      )}
      {(old !== before || next !== after) && (
        <>
          {' '}
          <button type="button" className="link" onClick={() => setIsFull(true)}>
            Show in full
          </button>
        </>
      )}
    </li>
  );
}

/** Lists the added, removed and changed values. */
export function ChangeList({ changes, schemas: [before, after] = [null, null] }: ChangeListProps) {
  const [isExpanded, setIsExpanded] = useState(changes.length <= collapsedCount + 2);
  return (
    <ul className="changes">
      {before && after && isSchemaChanged(before, after) && (
        <li>
          <SchemaChange before={before} after={after} />
        </li>
      )}
      {(isExpanded ? changes : changes.slice(0, collapsedCount)).map(formatSecretChange).map((change) => (
        <ChangeLine
          key={`${change.pointer} ${change.before === undefined} ${change.after === undefined}`}
          {...change}
        />
      ))}
      {!isExpanded && (
        <li>
          <button type="button" className="link" onClick={() => setIsExpanded(true)}>
            and {changes.length - collapsedCount} more
          </button>
        </li>
      )}
    </ul>
  );
}
