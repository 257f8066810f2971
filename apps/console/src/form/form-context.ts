import type { ComponentType } from 'react';
import { createContext, use, useEffect, useId, useSyncExternalStore } from 'react';
import { pointerOf } from '@config-guardian/values';
import type { Subject } from '../api/subject';
import type { TextEdit } from '../json/json-edits';
import type { Path } from '../json/json-tree';
import type { FieldProps } from './field-props';

export interface PlacedError {
  readonly message: string;
  /** The name of the required member that is not there. */
  readonly missing: string | undefined;
}

/** The errors that the node has found, by JSON pointer. */
export type ErrorsByPlace = ReadonlyMap<string, readonly PlacedError[]>;

const joined = (errors: readonly PlacedError[]): string => errors.map(({ message }) => message).join('; ');

export interface FormTools {
  /** Fields contain fields. This avoids a circular import. */
  readonly Field: ComponentType<FieldProps>;
  /** Changes the text behind the form. */
  readonly edit: (change: (text: string) => readonly TextEdit[]) => void;
  readonly errors: Subject<ErrorsByPlace>;
  readonly isReadOnly: boolean;
  /** Fields with incomplete input, which is not in the text yet. */
  readonly unfinished: Subject<ReadonlySet<string>>;
  /** The place that was just added, to focus its field. `untyped` repeats it if the user has not chosen its type. */
  readonly added: { pointer: string | undefined; untyped?: string | undefined };
  /** The config is being created, so no service depends on the types of its values yet. */
  readonly isNew?: boolean;
}

const FormContext = createContext<FormTools | undefined>(undefined);
export const FormProvider = FormContext;

export function useForm(): FormTools {
  const tools = use(FormContext);
  if (!tools) throw new Error('A field stands outside of a form.');
  return tools;
}

/**
 * The errors of one place, without those about `shown` members: their own fields say that they are missing. Only its field
 * renders again when they change.
 */
export function useErrorAt(path: Path, shown: readonly string[] = []): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const found = errors.get().get(pointerOf(path)) ?? [];
    return joined(found.filter(({ missing }) => missing === undefined || !shown.includes(missing))) || undefined;
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** The errors at and within a place, for a field that shows a whole value: its parts have no fields of their own. */
export function useErrorsIn(path: Path): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const place = pointerOf(path);
    const found = [...errors.get()].flatMap(([at, own]) =>
      at === place ? joined(own) : at.startsWith(`${place}/`) ? `${at.slice(place.length + 1)}: ${joined(own)}` : [],
    );
    return found.join('; ') || undefined;
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** Reports incomplete input of a field, which prevents publishing. */
export function useUnfinished(isUnfinished: boolean): void {
  const { unfinished } = useForm();
  const id = useId();
  useEffect(() => {
    if (!isUnfinished) return undefined;
    unfinished.set(new Set([...unfinished.get(), id]));
    return () => unfinished.set(new Set([...unfinished.get()].filter((other) => other !== id)));
  }, [isUnfinished, unfinished, id]);
}
