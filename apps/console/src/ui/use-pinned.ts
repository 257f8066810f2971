import { type QueryFilters, type QueryKey, replaceEqualDeep } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { useAction } from '../api/actions';
import { queryClient } from '../api/queries';
import { notifyError } from './notices';

// Any query's data can change under an open form. A form therefore pins what the user has started from, shows
// `ChangedElsewhere`, and does not submit while `isOutdated` is set.

export interface Pin {
  /** Whether submitting would overwrite a change that the user has not seen. */
  readonly isOutdated: boolean;
  /** Accepts the latest state as the starting point. The user's input stays. */
  readonly repin: () => void;
  /** Drops the input that conflicts with the latest state, if the form can. */
  readonly takeLatest?: () => void;
}

export interface PinnedRecord<Item> extends Pin {
  /** The record to show, whose version or hash the form sends. */
  readonly record: Item;
  /** Pins the result of the user's own write. */
  readonly pin: (record: Item) => void;
}

type Versioned = { readonly version: number } | { readonly hash: string } | undefined;

const revisionOf = (record: Versioned): number | string | undefined =>
  record && ('hash' in record ? record.hash : record.version);

const isEqual = (a: unknown, b: unknown): boolean => replaceEqualDeep(a, b) === a;

/**
 * Pins a record that has a version or a hash, which the server checks. Undefined is a record that does not exist.
 * A component that outlives its dialog passes `isOpen`, so that the record is pinned when the dialog opens.
 */
export function usePinned<Item extends Versioned>(current: Item, isOpen = true): PinnedRecord<Item> {
  const [pinned, pin] = useState(current);
  const isOutdated = revisionOf(pinned) !== revisionOf(current);
  if (isOutdated && !isOpen) pin(current);
  return { record: isOutdated ? pinned : current, isOutdated, pin, repin: () => pin(current) };
}

export interface PinnedFields<Values> extends Pin {
  /** The values to show. Fields that the user has not edited follow the server. */
  readonly values: Values;
  /** The values to send. */
  readonly edits: Partial<Values>;
  readonly isEdited: boolean;
  readonly edit: (changes: Partial<Values>) => void;
  readonly reset: () => void;
}

interface EditedField<Values> {
  readonly name: keyof Values;
  readonly value: unknown;
  /** The server's value when the user started to edit the field. */
  readonly pinned: unknown;
}

/** Pins each field of a record without a version when the user first edits it. */
export function usePinnedFields<Values extends object>(current: Values): PinnedFields<Values> {
  const [touchedFields, setFields] = useState<readonly EditedField<Values>[]>([]);
  const fields = touchedFields.filter(({ name, value }) => !isEqual(value, current[name]));
  if (fields.length < touchedFields.length) setFields(fields);
  const hasConflict = ({ name, pinned }: EditedField<Values>): boolean => !isEqual(pinned, current[name]);
  const edit = (changes: Partial<Values>): void =>
    setFields((previous) => [
      ...previous.filter(({ name }) => !(name in changes)),
      ...(Object.keys(changes) as (keyof Values)[]).map((name) => {
        const field = previous.find((each) => each.name === name) ?? { name, pinned: current[name] };
        return { ...field, value: changes[name] };
      }),
    ]);
  const edits = Object.fromEntries(fields.map(({ name, value }) => [name, value])) as Partial<Values>;
  return {
    values: { ...current, ...edits },
    edits,
    isEdited: fields.length > 0,
    isOutdated: fields.some(hasConflict),
    edit,
    reset: () => setFields([]),
    repin: () => setFields(fields.map((field) => ({ ...field, pinned: current[field.name] }))),
    takeLatest: () => setFields(fields.filter((field) => !hasConflict(field))),
  };
}

/**
 * Refetches a form's record, and then submits unless the form is outdated. The last poll can be seconds old, and a
 * change of another field since then is no conflict.
 */
export function useSubmitIfCurrent({ isOutdated }: Pin, record: QueryFilters, submit: () => void) {
  const check = useAction({
    mutationFn: () => queryClient.refetchQueries({ ...record, type: 'active' }, { throwOnError: true }),
    onError: notifyError,
  });
  useEffect(() => {
    if (!check.isSuccess) return;
    check.reset();
    if (!isOutdated) submit();
    // oxlint-disable-next-line react/exhaustive-deps -- The refetch triggers the submit, not a new callback.
  }, [check.isSuccess]);
  return { submit: () => check.mutate(), isChecking: check.isPending || check.isSuccess };
}

/** Limits a body to the fields that the user has edited, for a form that converts its values before it sends them. */
export const pickEdited = <Body extends object>({ edits }: { readonly edits: object }, body: Body): Partial<Body> =>
  Object.fromEntries(Object.entries(body).filter(([name]) => name in edits)) as Partial<Body>;

/** The options of a preview whose versions a dialog sends. It must not change under the user's selection. */
export const pinnedPreview = { staleTime: 'static', gcTime: 0 } as const;

/** Invalidation skips pinned previews, so this fetches them directly. */
export function refreshPinnedPreviews(queryKey: QueryKey): void {
  // The query reports its own error.
  for (const query of queryClient.getQueryCache().findAll({ queryKey, type: 'active' }))
    query.fetch().catch(() => undefined);
}
