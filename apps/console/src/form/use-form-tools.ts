import { useMemo } from 'react';
import type { Subject } from '../api/subject';
import type { EditedDocument } from '../document/edited-document';
import { tellTrouble } from '../ui/notices';
import { Field } from './field';
import type { ErrorsByPlace, FormTools } from './form-context';

/** Builds the context that form fields use to edit the document. */
export const useFormTools = (
  document: EditedDocument,
  errors: Subject<ErrorsByPlace>,
  isReadOnly: boolean,
  isNew = false,
): FormTools =>
  useMemo(
    () => ({
      Field,
      edit: (change) => {
        try {
          document.edit(change(document.text));
        } catch (error) {
          tellTrouble(error);
        }
      },
      errors,
      isReadOnly,
      isNew,
      unfinished: document.unfinished,
      added: { pointer: undefined },
    }),
    [document, errors, isReadOnly, isNew],
  );
