import type { ComponentType } from 'react';
import { createContext, use, useEffect, useId, useSyncExternalStore } from 'react';
import { pointerOf } from '@config-guardian/values';
import type { Subject } from '../api/subject';
import type { TextEdit } from '../json/json-edits';
import type { Path } from '../json/json-tree';
import type { FieldProps } from './field-props';

export interface FieldError {
  readonly message: string;
  /** The name of the missing required field. */
  readonly missing: string | undefined;
}

/** The node's validation errors, by JSON Pointer. */
export type ErrorsByPointer = ReadonlyMap<string, readonly FieldError[]>;

const joinMessages = (errors: readonly FieldError[]): string => errors.map(({ message }) => message).join('; ');

export interface FormTools {
  /** Fields are recursive. Passing the component here avoids a circular import. */
  readonly Field: ComponentType<FieldProps>;
  /** Edits the JSON text behind the form. */
  readonly edit: (change: (text: string) => readonly TextEdit[]) => void;
  readonly errors: Subject<ErrorsByPointer>;
  readonly isReadOnly: boolean;
  /** Fields with incomplete input that has not been written to the text yet. */
  readonly unfinished: Subject<ReadonlySet<string>>;
  /**
   * The pointer of the value that was just added, so that its input gets the focus. `untyped` is the same pointer if
   * the user has not chosen a type.
   */
  readonly added: { pointer: string | undefined; untyped?: string | undefined };
  /** The config is being created, so no service depends on the types of its values yet. */
  readonly isNew?: boolean;
}

const FormContext = createContext<FormTools | undefined>(undefined);
export const FormProvider = FormContext;

export function useForm(): FormTools {
  const tools = use(FormContext);
  if (!tools) throw new Error('useForm must be called inside a FormProvider.');
  return tools;
}

/**
 * The errors at a path, except those for missing fields in `shown`, which report that themselves. Only the calling
 * field re-renders when the errors change.
 */
export function useErrorAt(path: Path, shown: readonly string[] = []): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const found = errors.get().get(pointerOf(path)) ?? [];
    return joinMessages(found.filter(({ missing }) => missing === undefined || !shown.includes(missing))) || undefined;
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** The errors at and below a path, for a control that displays a whole value and has no child fields. */
export function useErrorsIn(path: Path): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const pointer = pointerOf(path);
    const found = [...errors.get()].flatMap(([errorPointer, fieldErrors]) =>
      errorPointer === pointer
        ? joinMessages(fieldErrors)
        : errorPointer.startsWith(`${pointer}/`)
          ? `${errorPointer.slice(pointer.length + 1)}: ${joinMessages(fieldErrors)}`
          : [],
    );
    return found.join('; ') || undefined;
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** Registers a field's incomplete input, which blocks publishing. */
export function useUnfinished(isUnfinished: boolean): void {
  const { unfinished } = useForm();
  const id = useId();
  useEffect(() => {
    if (!isUnfinished) return undefined;
    unfinished.set(new Set([...unfinished.get(), id]));
    return () => unfinished.set(new Set([...unfinished.get()].filter((other) => other !== id)));
  }, [isUnfinished, unfinished, id]);
}
