import { useState } from 'react';
import { shortenPair, truncate, unescapeToken } from '@config-guardian/values';
import type { Shapes } from '../api/client';
import { sayingChange } from '../json/secret-references';
import { Written } from './written-text';

interface ShownPlace {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[] | undefined;
}

export interface ShownChange extends ShownPlace {
  /** As JSON. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** Converts the changes in an API response. */
export const toChanges = (changes: readonly Shapes['ChangeDto'][]): readonly ShownChange[] =>
  changes.map(({ before, after, ...place }) => ({ ...place, before: before?.text, after: after?.text }));

/** Placeholders for values that the server omitted because of their length. */
const [long, otherLong] = ['(a long value)', '(another long value)'];

/**
 * Converts a version's change preview. The full content of a created or deleted config is omitted, because its key says
 * enough.
 */
export const toFirstChanges = (changes: readonly Shapes['ShownChangeDto'][]): readonly ShownChange[] =>
  changes
    .filter(({ pointer, kind }) => pointer !== '' || kind === 'changed')
    .map(({ pointer, positions, kind, before, after }) => ({
      ...{ pointer, positions },
      ...(kind !== 'added' && { before: before?.text ?? long }),
      ...(kind !== 'removed' && { after: after?.text ?? (kind === 'changed' && !before ? otherLong : long) }),
    }));

/** The schema that a config is validated against. */
export interface SchemaThere {
  readonly id: string | null;
  /** Null if the schema has since been deleted. */
  readonly name: string | null;
  readonly version: number;
}

interface ChangeListProps {
  readonly changes: readonly ShownChange[];
  /** The schemas before and after. If they differ, that is listed first. */
  readonly schemas?: readonly [before: SchemaThere | null, after: SchemaThere | null] | undefined;
}

const atFirst = 8;
const longest = 200;

/** Formats `/pool/max` as `pool › max`. */
export const placeOf = (pointer: string): string => placeWithEntries({ pointer });

/** Formats `/rules/16/share` as `rules › entry 17 › share`, because forms number list entries from 1. */
export const placeWithEntries = ({ pointer, positions = [] }: ShownPlace): string =>
  pointer
    .split('/')
    .slice(1)
    .map((part, place) => (positions.includes(place) ? `entry ${Number(part) + 1}` : unescapeToken(part)))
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
}: Pick<Shapes['RevisionItemDto'], 'schemaId' | 'schemaName' | 'schemaVersion'>): SchemaThere => ({
  ...{ id: schemaId, name: schemaName, version: schemaVersion },
});

export const isOtherSchema = (before: SchemaThere | null, after: SchemaThere | null): boolean =>
  before !== null && after !== null && (before.id !== after.id || before.version !== after.version);

const Schema = ({ name, version }: SchemaThere) => (
  <>
    <Written>{name ?? 'a deleted schema'}</Written> (version {version})
  </>
);

/** For example, `schema: web service (version 1) → gateway (version 4)`. */
export const SchemaChange = ({ before, after }: { before: SchemaThere; after: SchemaThere }) => (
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

function ChangeLine({ pointer, positions, before, after }: ShownChange) {
  const [isFull, setIsFull] = useState(false);
  const [old, next] = shortenSides(before, after, isFull ? Infinity : longest);
  return (
    <li>
      <b>
        <Written>{placeWithEntries({ pointer, positions })}</Written>
      </b>{' '}
      {old === undefined ? 'new: ' : next === undefined ? 'removed: ' : ''}
      {old !== undefined && (
        <del>
          <Written isCode>{old}</Written>
        </del>
      )}
      {old !== undefined && next !== undefined && ' → '}
      {next !== undefined && (
        <ins>
          <Written isCode>{next}</Written>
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
  const [isWhole, setIsWhole] = useState(changes.length <= atFirst + 2);
  return (
    <ul className="changes">
      {before && after && isOtherSchema(before, after) && (
        <li>
          <SchemaChange before={before} after={after} />
        </li>
      )}
      {(isWhole ? changes : changes.slice(0, atFirst)).map(sayingChange).map((change) => (
        <ChangeLine
          key={`${change.pointer} ${change.before === undefined} ${change.after === undefined}`}
          {...change}
        />
      ))}
      {!isWhole && (
        <li>
          <button type="button" className="link" onClick={() => setIsWhole(true)}>
            and {changes.length - atFirst} more
          </button>
        </li>
      )}
    </ul>
  );
}
