import { isPolicyError, isApprovalError } from '@config-guardian/values';
import { Checkbox } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { formatContentError, formatErrorWithPath } from '../../editing/form/errors/format-error';
import { changesBetween } from '../../json/json-changes';
import { kindOf, parseJson } from '../../json/json-tree';
import { resolvesToString } from '../../json/secret-references';
import { ChangeList, toChanges } from '../../ui/change-list';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { joinSentences } from '../../api/problem';

type Item = ApiSchemas['ChangesetDryRunDto']['items'][number];

export const needsApproval = ({ errors }: Pick<Item, 'errors'>): boolean => errors.some(isApprovalError);
/** The dialog's footer offers a remedy for errors of the policy. */
export const wouldBeRejected = ({ errors }: Pick<Item, 'errors'>): boolean => !errors.every(isPolicyError);

export const canRollOut = (items: readonly Pick<Item, 'projectId' | 'operation'>[]): boolean =>
  items.every(
    ({ projectId, operation }) => projectId === items[0]?.projectId && operation !== 'create' && operation !== 'delete',
  );

const contentPrefix = /^.*?\/content(?=\/|$)/;

/** The distinct reasons why the item would be rejected. */
export const rejectionReasons = ({ errors }: Pick<Item, 'errors'>): readonly string[] => [
  ...new Set(
    errors
      .filter((error) => !isPolicyError(error))
      .map(({ pointer = '', ...error }) =>
        contentPrefix.test(pointer)
          ? formatErrorWithPath({ ...error, pointer: pointer.replace(contentPrefix, '') })
          : formatContentError(error),
      ),
  ),
];

interface ConfigPreviewProps {
  readonly item: Item;
  readonly isSelected: boolean;
  /** Undefined if the item is not selectable. */
  readonly onSelect: ((isSelected: boolean) => void) | undefined;
  /** Whether selection is disabled because the item would be rejected. */
  readonly isLocked?: boolean;
}

export const operationLabels: Readonly<Record<string, string>> = {
  create: 'will be created',
  delete: 'will be deleted',
};

const emptyObject = parseJson('{}').root;

/** The server returns a new config as a single change. Split it into fields, which are easier to read. */
function toDisplayChanges({ operation, changes }: Pick<Item, 'operation' | 'changes'>) {
  const added = operation === 'create' ? parseJson(changes[0]?.after?.text ?? '').root : undefined;
  return emptyObject && added && kindOf(added) === 'object' && !resolvesToString(added)
    ? changesBetween(emptyObject, added)
    : toChanges(changes);
}

interface ItemChangesProps {
  readonly item: Pick<Item, 'key' | 'operation' | 'changes' | 'errors' | 'previousSchema' | 'schema' | 'isPlainData'>;
  readonly isSelected?: boolean;
}

/** The changes to one config, and any validation errors. */
export function ItemChanges({ item, isSelected = true }: ItemChangesProps) {
  const { operation, previousSchema, schema } = item;
  const reasons = rejectionReasons(item);
  return (
    <>
      {operation !== 'delete' && (
        <ChangeList
          configKey={item.key}
          schemas={[previousSchema, schema]}
          changes={toDisplayChanges(item)}
          isPlainData={item.isPlainData}
        />
      )}
      {isSelected && reasons.length > 0 && (
        <ErrorAlert title="This change would be rejected" error={new Error(joinSentences(reasons))} />
      )}
    </>
  );
}

/**
 * Lists the rejection reasons as one line of text rather than an alert, because many configs may be rejected for the
 * same reason.
 */
export const RejectionReasons = ({ item }: { readonly item: Pick<Item, 'errors'> }) => (
  <span className="error">
    {rejectionReasons(item).map((reason) => (
      <span key={reason}>
        <UserText>{reason}</UserText>.{' '}
      </span>
    ))}
  </span>
);

/** One config in a preview: its changes, its schema and any validation errors. */
export function ConfigPreview({ item, isSelected, onSelect, isLocked = false }: ConfigPreviewProps) {
  const { key, operation } = item;
  const name = (
    <>
      <b>
        <UserText isCode>{key}</UserText>
      </b>{' '}
      {operationLabels[operation]}
    </>
  );
  return (
    <div>
      {onSelect ? (
        <Checkbox
          label={name}
          checked={isSelected}
          disabled={isLocked}
          onChange={({ currentTarget }) => onSelect(currentTarget.checked)}
        />
      ) : (
        name
      )}
      <div className={onSelect && 'chosen'}>
        {isLocked ? <RejectionReasons item={item} /> : <ItemChanges item={item} isSelected={isSelected} />}
      </div>
    </div>
  );
}
