import { useMemo } from 'react';
import type { Subject } from '../../api/subject';
import type { EditedDocument } from '../document/edited-document';
import { notifyError } from '../../ui/notices';
import { Field } from './fields/field';
import type { ErrorsByPointer, FormContextValue } from './form-context';

/** Builds the context that form fields use to edit the document. */
export const useFormContextValue = (
  document: EditedDocument,
  errors: Subject<ErrorsByPointer>,
  isReadOnly: boolean,
  isNew = false,
  configKey?: string,
): FormContextValue =>
  useMemo(
    () => ({
      Field,
      edit: (change) => {
        try {
          document.edit(change(document.text));
        } catch (error) {
          notifyError(error);
        }
      },
      history: document,
      configKey,
      errors,
      isReadOnly,
      isNew,
      incompleteFields: document.incompleteFields,
      justAdded: { pointer: undefined },
    }),
    [document, errors, isReadOnly, isNew, configKey],
  );
