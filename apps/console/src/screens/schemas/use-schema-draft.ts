import { useEffect } from 'react';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { findContradiction } from '../../editing/schema-table/contradictions';
import type { Owner } from './owners';
import { useLocatedErrors } from '../../editing/form/errors/use-located-errors';

export type SchemaDraft = ReturnType<typeof useSchemaDraft>;

/** Follows the schema in an edit session, and saves it as a draft. */
export function useSchemaDraft(editSession: EditSession) {
  const { text, parsed } = useSubject(editSession.document.view);
  const incompleteReason = describeIncomplete(useSubject(editSession.document.incompleteFields));
  const inputError = parsed.root ? (incompleteReason ?? findContradiction(parsed.root)) : 'Invalid JSON';
  const { diagnostics } = useLocatedErrors(parsed);
  useEffect(() => editSession.autosave(), [editSession]);
  return { text, parsed, inputError, diagnostics };
}

/** Returns the reason why the schema cannot be created yet, if any. */
export function validateNewSchema(name: string, draft: SchemaDraft, owner: Owner | undefined): string | undefined {
  if (!name) return 'Enter a name';
  if (draft.inputError) return draft.inputError;
  return owner === undefined ? 'Select an owner' : undefined;
}
