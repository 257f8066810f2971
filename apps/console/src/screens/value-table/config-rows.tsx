import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { type CSSProperties, memo, use, useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { allFieldsQuery, type ValueField, type ValueRow } from '../../api/values';
import type { Draft } from '../../editing/document/drafts';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';
import { fieldNameOf } from './field-names';
import { DraftConflict, DraftError, FieldValue } from './field-value';
import { RestartRow } from './restart-row';
import { type CellAddress, FilterContext, useTable } from './table-context';
import { CellMenu } from './table-menu';
import { type DraftLookup, type RowDrafts, useRowDrafts } from './use-row-drafts';
import { ValueMarks } from './value-marks';
import { QueryError } from '../../ui/query-view';

const previewFieldCount = 2;

const isSingleValue = ({ fields }: ValueRow): boolean => fields[0]?.pointer === '';
const firstPositionWithConfig = ({ cells }: ValueRow): number => cells.findIndex(({ version }) => version !== null);

/** A config's row and, if it is open, a row for each field. Memoized, because there can be thousands. */
export const ConfigRows = memo(({ row, drafts }: { row: ValueRow; drafts: readonly Draft[] }) => {
  const { projectId, isDiffering, columns } = useTable();
  const { key, folder, cells, fieldCount, differingCount } = row;
  /** Undefined until the user opens or closes the row. Until then, a comparison opens the rows that differ. */
  const [isOpenByUser, setIsOpenByUser] = useState<boolean>();
  const canOpen = fieldCount > 0 && !isSingleValue(row);
  const isOpen = canOpen && (isOpenByUser ?? (isDiffering && differingCount > 0));
  const rowDrafts = useRowDrafts(drafts);
  const isMissingHere = cells[columns.findIndex(({ id }) => id === projectId)]?.version === null;
  const linkedId = (isMissingHere && columns[firstPositionWithConfig(row)]?.id) || projectId;
  // A closed row previews its first fields, and every field that a draft changes.
  const previewed = (isOpen ? [] : row.fields)
    .filter(({ pointer }, index) => index < previewFieldCount || columns.some(({ id }) => rowDrafts.get(id)?.(pointer)))
    .toSorted((a, b) => a.position - b.position);
  const hasNames = canOpen && previewed.length > 0;
  return (
    <tbody data-open={isOpen || undefined} data-nested={folder && true}>
      <tr
        className="values-config"
        data-names={hasNames || undefined}
        style={{ '--lines': previewed.length + 1, '--key-length': key.length } as CSSProperties}
      >
        <th scope="row">
          {canOpen ? (
            <button
              type="button"
              className="values-toggle"
              aria-label={`Fields of ${key}`}
              aria-expanded={isOpen}
              onClick={() => setIsOpenByUser(!isOpen)}
            >
              <Icon name="down" size={14} />
            </button>
          ) : (
            <span className="values-toggle" />
          )}
          <span className="values-key">
            <Link to="/projects/$projectId/configs/$key" params={{ projectId: linkedId, key }} title={key}>
              {key}
            </Link>
            <small>{summarize(row, canOpen && !isDiffering)}</small>
          </span>
          {hasNames && previewed.map((field) => <FieldName key={field.pointer} field={field} />)}
        </th>
        {columns.map((column, position) => (
          <ConfigCell key={column.id} {...{ row, column, position, previewed }} draft={rowDrafts.get(column.id)} />
        ))}
      </tr>
      <RestartRow configKey={key} />
      {isOpen && (
        <FieldRows
          row={row}
          drafts={rowDrafts}
          loadsAll={isOpenByUser === true}
          onLoadAll={() => setIsOpenByUser(true)}
        />
      )}
    </tbody>
  );
});

/** A name that is too long wraps between its words, as in `maxConcurrent` and `Requests`. */
function WrappingName({ field }: { readonly field: ValueField }) {
  const words = fieldNameOf(field.pointer).split(/(?<=\p{Ll})(?=\p{Lu})|(?<=[_.])/u);
  return <UserText>{words.flatMap((word, index) => (index === 0 ? word : [<wbr key={index} />, word]))}</UserText>;
}

const FieldName = ({ field }: { readonly field: ValueField }) => (
  <span className="cell-name">
    <WrappingName field={field} />
  </span>
);

function describeOwners({ cells }: ValueRow): string | false {
  const owners = new Set(cells.flatMap(({ source }) => source?.projectName ?? []));
  return owners.size > 0 && `linked from ${[...owners].join(', ')}`;
}

const summarize = (row: ValueRow, countsFields: boolean): string =>
  [
    countsFields && formatCount(row.fieldCount, 'field'),
    row.differingCount > 0 &&
      (isSingleValue(row) ? 'differs' : `${row.differingCount} ${row.differingCount === 1 ? 'differs' : 'differ'}`),
    describeOwners(row),
    row.schemaDiffers && 'schemas differ',
    row.isTooLarge && 'too large: select fewer environments',
  ]
    .filter(Boolean)
    .join(' · ');

interface CellProps extends CellAddress {
  readonly draft: DraftLookup | undefined;
}

interface ConfigCellProps extends CellProps {
  /** The fields that a closed row previews. */
  readonly previewed: readonly ValueField[];
}

/** A cell of a closed row. One extra line shows the marks and edits that belong to none of the previewed fields. */
function PreviewCell({ draft, previewed, ...address }: ConfigCellProps) {
  const { row, column, position } = address;
  const previewedMarkIndexes = previewed.flatMap(({ values }) => values[position]?.marks ?? []);
  const otherMarks = row.cells[position]?.marks.filter((_mark, index) => !previewedMarkIndexes.includes(index)) ?? [];
  const hasOtherEdits = draft !== undefined && !previewed.some(({ pointer }) => draft(pointer));
  return (
    <td>
      <div className="cell-content">
        {previewed.map((field) => (
          <ValueLine key={field.pointer} {...address} field={field} draft={draft} showsName />
        ))}
        {(otherMarks.length > 0 || hasOtherEdits) && (
          <div className="cell-others">
            {previewed.length < row.fieldCount ? 'other fields' : 'config'}
            <ValueMarks projectId={column.id} marks={otherMarks} isDraft={hasOtherEdits} />
          </div>
        )}
      </div>
      <CellMenu {...address} />
    </td>
  );
}

function ConfigCell({ draft, previewed, ...address }: ConfigCellProps) {
  const { row, column, position } = address;
  const { version = null, schemaName, marks = [] } = row.cells[position] ?? {};
  if (version !== null && previewed.length > 0) return <PreviewCell {...address} previewed={previewed} draft={draft} />;
  return (
    <td>
      <div className="cell-content">
        {version === null ? (
          <span className="cell-note">missing</span>
        ) : (
          <Link
            className="cell-note"
            to="/projects/$projectId/configs/$key"
            params={{ projectId: column.id, key: row.key }}
          >
            version {version}
            {row.schemaDiffers && <UserText> · {schemaName}</UserText>}
          </Link>
        )}
      </div>
      <ValueMarks projectId={column.id} marks={marks} isDraft={draft !== undefined} />
      <CellMenu {...address} />
    </td>
  );
}

function ValueLine({
  draft,
  showsName,
  ...address
}: CellProps & { readonly field: ValueField; readonly showsName?: boolean }) {
  const { row, column, field, position } = address;
  const marks =
    row.cells[position]?.marks.filter((_mark, index) => field.values[position]?.marks.includes(index)) ?? [];
  const edited = draft?.(field.pointer);
  // Equal values have the same `variant`.
  const reference = field.values[firstPositionWithConfig(row)];
  return (
    <div>
      {showsName && field.pointer !== '' && <FieldName field={field} />}
      <div
        className="cell-line"
        data-edited={edited && true}
        data-differs={field.values[position]?.variant !== reference?.variant || undefined}
      >
        <FieldValue {...address} edited={edited} />
        {(marks.length > 0 || edited) && (
          <span className="cell-marks">
            <ValueMarks projectId={column.id} marks={marks} isDraft={edited !== undefined} />
          </span>
        )}
      </div>
      <DraftConflict {...address} edited={edited} />
      {edited && <DraftError {...address} text={edited.text} />}
    </div>
  );
}

interface FieldRowsProps {
  readonly row: ValueRow;
  readonly drafts: RowDrafts;
  /** False for rows that opened by themselves, which would otherwise send one request each. */
  readonly loadsAll: boolean;
  readonly onLoadAll: () => void;
}

function FieldRows({ row: listed, drafts, loadsAll, onLoadAll }: FieldRowsProps) {
  const { projectId, columns } = useTable();
  const filter = use(FilterContext);
  const enabled = loadsAll && listed.fields.length < listed.fieldCount;
  const all = useQuery({ ...allFieldsQuery(projectId, filter, listed), enabled, placeholderData: keepPreviousData });
  const row = (enabled && all.data?.items[0]) || listed;
  const omitted = row.fieldCount - row.fields.length;
  const renderOmitted = () => {
    if (all.error) return <QueryError query={all} />;
    if (!loadsAll)
      return (
        <button type="button" onClick={onLoadAll}>
          Show {omitted} more
        </button>
      );
    return all.isPending ? `Loading ${omitted} more…` : `${omitted} more not shown. Open the config to see all fields.`;
  };
  return (
    <>
      {row.fields
        .toSorted((a, b) => a.position - b.position)
        .map((field) => (
          <tr key={field.pointer} className="values-field">
            <th scope="row">
              <WrappingName field={field} />
              {field.differs && !filter.differing && <small>differs</small>}
            </th>
            {columns.map((column, position) => (
              <FieldCell key={column.id} {...{ row, column, position, field }} draft={drafts.get(column.id)} />
            ))}
          </tr>
        ))}
      {omitted > 0 && (
        <tr className="values-omitted">
          <td colSpan={columns.length + 1}>{renderOmitted()}</td>
        </tr>
      )}
    </>
  );
}

function FieldCell({ draft, ...address }: CellProps & { readonly field: ValueField }) {
  if (!address.row.cells[address.position]?.version) return <td />;
  return (
    <td>
      <div className="cell-content">
        <ValueLine {...address} draft={draft} />
      </div>

      <CellMenu {...address} />
    </td>
  );
}
