import { useState } from 'react';
import { shortenPair, truncate, unescapeToken } from '@config-guardian/values';
import type { Shapes } from '../api/client';
import { sayingChange } from '../json/secret-references';
import { Written } from './written-text';

interface ShownPlace {
  readonly pointer: string;
  /** Which parts of the pointer are positions in lists. */
  readonly positions?: readonly number[] | undefined;
}

export interface ShownChange extends ShownPlace {
  /** As JSON. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** Converts the changes in an answer of the node. */
export const toChanges = (changes: readonly Shapes['ChangeDto'][]): readonly ShownChange[] =>
  changes.map(({ before, after, ...place }) => ({ ...place, before: before?.text, after: after?.text }));

/** Stand for values that the server has omitted because of their length. */
const [long, otherLong] = ['(a long value)', '(another long value)'];

/**
 * The same for the first changes of a version. The whole value of a config that came or went says less than its key, so
 * it is left out.
 */
export const toFirstChanges = (changes: readonly Shapes['ShownChangeDto'][]): readonly ShownChange[] =>
  changes
    .filter(({ pointer, kind }) => pointer !== '' || kind === 'changed')
    .map(({ pointer, positions, kind, before, after }) => ({
      ...{ pointer, positions },
      ...(kind !== 'added' && { before: before?.text ?? long }),
      ...(kind !== 'removed' && { after: after?.text ?? (kind === 'changed' && !before ? otherLong : long) }),
    }));

/** The schema that a config is checked against. */
export interface SchemaThere {
  readonly id: string | null;
  /** Null if the schema has been deleted since. */
  readonly name: string | null;
  readonly version: number;
}

interface ChangeListProps {
  readonly changes: readonly ShownChange[];
  /** The schemas before and after the change. If they differ, that is shown first. */
  readonly schemas?: readonly [before: SchemaThere | null, after: SchemaThere | null] | undefined;
}

const atFirst = 8;
const longest = 200;

/** `/pool/max` reads `pool › max`. */
export const placeOf = (pointer: string): string => placeWithEntries({ pointer });

/** `/rules/16/share` reads `rules › entry 17 › share`: forms count the entries of lists from 1. */
export const placeWithEntries = ({ pointer, positions = [] }: ShownPlace): string =>
  pointer
    .split('/')
    .slice(1)
    .map((part, place) => (positions.includes(place) ? `entry ${Number(part) + 1}` : unescapeToken(part)))
    .join(' › ') || 'the whole value';

type Side = string | undefined;

/** Shortens two values around their difference. A missing side stays undefined. */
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

/** Such as `schema: web service (version 1) → gateway (version 4)`. */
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

/** Lists changes in words: what is new, what was removed, and what was replaced. */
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
