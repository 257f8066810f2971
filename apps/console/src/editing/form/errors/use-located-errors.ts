import type { Diagnostic } from '@codemirror/lint';
import { useEffect, useMemo, useState } from 'react';
import type { ApiSchemas } from '../../../api/client';
import { Subject } from '../../../api/subject';
import type { DocumentView } from '../../document/edited-document';
import type { ErrorsByPointer } from '../form-context';
import { type LocatedErrors, locateErrors } from './locate-errors';

/** Places a document's syntax errors, or else the node's validation errors, in the JSON editor and in the form. */
export function useLocatedErrors(
  { root, syntaxErrors }: DocumentView['parsed'],
  errors?: readonly ApiSchemas['ContentErrorDto'][],
): { readonly diagnostics: readonly Diagnostic[]; readonly fieldErrors: Subject<ErrorsByPointer> } {
  const [fieldErrors] = useState(() => new Subject<ErrorsByPointer>(new Map()));
  const { byPointer, diagnostics } = useMemo((): LocatedErrors => {
    if (root) return locateErrors(root, errors ?? []);
    return { byPointer: new Map(), diagnostics: syntaxErrors.map((error) => ({ ...error, severity: 'error' })) };
  }, [root, syntaxErrors, errors]);
  useEffect(() => {
    // Every field subscribes, so do not notify them on each keystroke of a valid draft.
    if (byPointer.size > 0 || fieldErrors.get().size > 0) fieldErrors.set(byPointer);
  }, [fieldErrors, byPointer]);
  return { diagnostics, fieldErrors };
}
