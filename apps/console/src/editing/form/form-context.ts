import { type ComponentType, createContext, use, useSyncExternalStore } from 'react';
import { pointerOf } from '@config-guardian/values';
import type { Subject } from '../../api/subject';
import type { TextEdit } from '../../json/json-edits';
import type { Path } from '../../json/json-tree';
import type { EditedDocument, IncompleteInputs } from '../document/edited-document';
import { useTrackedInput } from '../document/incomplete-input';
import type { FieldProps } from './fields/field-props';

export interface FieldError {
  readonly message: string;
  /** The name of the missing required field. */
  readonly missingField: string | undefined;
}

/** The node's validation errors, by JSON Pointer. */
export type ErrorsByPointer = ReadonlyMap<string, readonly FieldError[]>;

const joinMessages = (errors: readonly FieldError[]): string => errors.map(({ message }) => message).join('; ');

/** The state and actions that all fields of a form share. */
export interface FormContextValue {
  /** Fields are recursive. Passing the component here avoids a circular import. */
  readonly Field: ComponentType<FieldProps>;
  /** Edits the JSON text behind the form. */
  readonly edit: (change: (text: string) => readonly TextEdit[]) => void;
  readonly history: Pick<EditedDocument, 'undo' | 'redo' | 'clearHistory'>;
  readonly configKey?: string | undefined;
  readonly errors: Subject<ErrorsByPointer>;
  readonly isReadOnly: boolean;
  /** Fields with incomplete input that has not been written to the text yet. */
  readonly incompleteFields: Subject<IncompleteInputs>;
  /**
   * `pointer` identifies the value that was just added, so that its input gets the focus. `untypedPointer` is set to
   * the same pointer if the user has not chosen a type for the value.
   */
  readonly justAdded: { pointer: string | undefined; untypedPointer?: string | undefined };
  /** The config is being created, so no service depends on the types of its values yet. */
  readonly isNew?: boolean;
}

const FormContext = createContext<FormContextValue | undefined>(undefined);
export const FormProvider = FormContext;

export function useForm(): FormContextValue {
  const context = use(FormContext);
  if (!context) throw new Error('useForm must be called inside a FormProvider.');
  return context;
}

/**
 * The errors at a path. Omits "missing field" errors for `renderedFields`, because those fields show that error
 * themselves. Only the calling field re-renders when the errors change.
 */
export function useErrorAt(path: Path, renderedFields: readonly string[] = []): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const fieldErrors = errors.get().get(pointerOf(path)) ?? [];
    return (
      joinMessages(
        fieldErrors.filter(({ missingField }) => missingField === undefined || !renderedFields.includes(missingField)),
      ) || undefined
    );
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** The errors at and below a path, for a control that displays a whole value and has no child fields. */
export function useErrorsIn(path: Path): string | undefined {
  const { errors } = useForm();
  const read = (): string | undefined => {
    const pointer = pointerOf(path);
    const messages = [...errors.get()].flatMap(([errorPointer, fieldErrors]) =>
      errorPointer === pointer
        ? joinMessages(fieldErrors)
        : errorPointer.startsWith(`${pointer}/`)
          ? `${errorPointer.slice(pointer.length + 1)}: ${joinMessages(fieldErrors)}`
          : [],
    );
    return messages.join('; ') || undefined;
  };
  return useSyncExternalStore(errors.subscribe, read, read);
}

/** Registers a field's incomplete input, which blocks publishing. */
export function useIncompleteInput(name: string, isIncomplete: boolean): void {
  useTrackedInput(useForm().incompleteFields, name, isIncomplete);
}
