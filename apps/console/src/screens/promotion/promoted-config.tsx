import { Checkbox } from '@mantine/core';
import type { Shapes } from '../../api/client';
import { errorInWords, placedErrorInWords } from '../../form/error-in-words';
import { changesBetween } from '../../json/json-changes';
import { kindOf, parseJson } from '../../json/json-tree';
import { ChangeList, toChanges } from '../../ui/change-list';
import { Moment } from '../../ui/moment';
import { Trouble } from '../../ui/trouble';
import { Written } from '../../ui/written-text';

type Item = Shapes['ChangesetDryRunDto']['items'][number];

/** A dry run of a change that requires approval reports this as an error on each item. */
const isAboutApproval = ({ keyword }: { readonly keyword?: string }): boolean => keyword === 'approval-required';
export const needsApproval = ({ errors }: Pick<Item, 'errors'>): boolean => errors.some(isAboutApproval);
export const isRefused = ({ errors }: Pick<Item, 'errors'>): boolean => !errors.every(isAboutApproval);

const intoContent = /^.*?\/content(?=\/|$)/;

/** The distinct reasons why the item would be rejected. */
const refusalsOf = ({ errors }: Pick<Item, 'errors'>): readonly string[] => [
  ...new Set(
    errors
      .filter((error) => !isAboutApproval(error))
      .map(({ pointer = '', ...error }) =>
        intoContent.test(pointer)
          ? placedErrorInWords({ ...error, pointer: pointer.replace(intoContent, '') })
          : errorInWords(error),
      ),
  ),
];

interface PromotedConfigProps {
  readonly item: Item;
  readonly isChosen: boolean;
  /** Undefined if the item is not selectable. */
  readonly onChoose: ((isWanted: boolean) => void) | undefined;
  /** Whether selection is disabled because the item would be rejected. */
  readonly isLocked?: boolean;
}

export const fates: Readonly<Record<string, string>> = { create: 'will be created', delete: 'will be deleted' };

const nothing = parseJson('{}').root;

/** The node returns a new config as a single change. Split it into fields, which are easier to read. */
function shownChanges({ operation, changes }: Pick<Item, 'operation' | 'changes'>) {
  const added = operation === 'create' ? parseJson(changes[0]?.after?.text ?? '').root : undefined;
  return nothing && added && kindOf(added) === 'object' ? changesBetween(nothing, added) : toChanges(changes);
}

interface ItemChangesProps {
  readonly item: Pick<Item, 'operation' | 'changes' | 'errors' | 'previousSchema' | 'schema' | 'sourceUntil'>;
  readonly isChosen?: boolean;
}

/** The changes to one config, and any validation errors. */
export function ItemChanges({ item, isChosen = true }: ItemChangesProps) {
  const { operation, previousSchema, schema, sourceUntil } = item;
  const refusals = refusalsOf(item);
  return (
    <>
      {operation !== 'delete' && <ChangeList schemas={[previousSchema, schema]} changes={shownChanges(item)} />}
      {sourceUntil !== undefined && (
        <span className="error">
          In the source, this change expires at <Moment time={sourceUntil} timeZone={null} />. Here it would be
          permanent.
        </span>
      )}
      {isChosen && refusals.length > 0 && (
        <Trouble title="This change would be rejected" error={new Error(refusals.join('. '))} />
      )}
    </>
  );
}

/** Compact, because many configs may be rejected for the same reason. */
const Refusals = ({ item }: { readonly item: Pick<Item, 'errors'> }) => (
  <span className="error">
    {refusalsOf(item).map((words) => (
      <span key={words}>
        <Written>{words}</Written>.{' '}
      </span>
    ))}
  </span>
);

/** One config in a preview: its changes, its schema and any validation errors. */
export function PromotedConfig({ item, isChosen, onChoose, isLocked = false }: PromotedConfigProps) {
  const { key, operation } = item;
  const name = (
    <>
      <b>
        <Written isCode>{key}</Written>
      </b>{' '}
      {fates[operation]}
    </>
  );
  return (
    <div>
      {onChoose ? (
        <Checkbox
          label={name}
          checked={isChosen}
          disabled={isLocked}
          onChange={({ currentTarget }) => onChoose(currentTarget.checked)}
        />
      ) : (
        name
      )}
      <div className={onChoose && 'chosen'}>
        {isLocked ? <Refusals item={item} /> : <ItemChanges item={item} isChosen={isChosen} />}
      </div>
    </div>
  );
}
