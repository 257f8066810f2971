import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { checkAgainstSchema, checkConfig } from '../../api/content-check';
import { schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { secretsQuery } from '../../editing/secret-inputs/secrets';
import { Subject, useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { toBaseVersion } from '../../editing/document/edit-session';
import { useValidation } from '../../editing/document/use-validation';
import type { ErrorsByPointer } from '../../editing/form/form-context';
import type { LocatedErrors } from '../../editing/form/errors/locate-errors';
import { locateErrors } from '../../editing/form/errors/locate-errors';
import { useIsPlainData } from '../../ui/plain-data-context';

/** The state of the draft: its changes, its errors, and whether a newer version has been published. */
export function useDraftState(
  current: Pick<ApiSchemas['ConfigDto'], 'projectId' | 'key' | 'version' | 'content'> & { readonly schemaId?: string },
  editSession: EditSession,
  /** Validate against this schema instead of the config's current one. */
  schemaId?: string,
) {
  const { projectId, key } = current;
  const view = useSubject(editSession.document.view);
  const base = useSubject(editSession.base);
  const { root, syntaxErrors } = view.parsed;
  // oxlint-disable-next-line react/exhaustive-deps -- `changes()` reads the view and the base from the mutable session.
  const changes = useMemo(() => editSession.changes(), [editSession, view, base]);
  useEffect(() => editSession.autosave(), [editSession]);

  // Revalidate when the schema or the set of secrets changes, e.g. when a missing secret is created.
  const usedSchemaId = schemaId ?? current.schemaId ?? '';
  const { data: bundle } = useQuery({ ...schemaBundleQuery(usedSchemaId), enabled: usedSchemaId !== '' });
  const { data: projectSecrets = [] } = useQuery(secretsQuery(projectId));
  const secretNames = projectSecrets.map(({ name }) => name).join();
  const isPlainData = useIsPlainData();
  const check = useMemo(
    () => (schemaId === undefined ? checkConfig(projectId, key) : checkAgainstSchema(schemaId, isPlainData)),
    // oxlint-disable-next-line react/exhaustive-deps -- `secretNames` and `bundle` create a new `check`, which triggers revalidation.
    [projectId, key, schemaId, isPlainData, secretNames, bundle],
  );
  const validation = useValidation(root && changes && changes.length > 0 ? view.text : undefined, check);
  // Keep the previous errors until the new text is validated, so that they do not flicker on every keystroke.
  const errors = changes?.length === 0 ? [] : (validation?.errors ?? []);

  const [fieldErrors] = useState(() => new Subject<ErrorsByPointer>(new Map()));
  const { byPointer, diagnostics } = useMemo((): LocatedErrors => {
    if (!root)
      return {
        byPointer: new Map(),
        diagnostics: syntaxErrors.map((syntaxError) => ({ ...syntaxError, severity: 'error' })),
      };
    return locateErrors(root, errors);
    // oxlint-disable-next-line react/exhaustive-deps -- `errors` can be a new array on every render, so list its inputs.
  }, [root, syntaxErrors, validation, changes]);
  useEffect(() => {
    // Every field subscribes, so do not notify them on each keystroke of a valid draft.
    if (byPointer.size > 0 || fieldErrors.get().size > 0) fieldErrors.set(byPointer);
  }, [fieldErrors, byPointer]);

  /** Whether the errors are for the current text. */
  const isValidated = !root || changes?.length === 0 || validation?.text === view.text;

  const isNewer = current.version > base.version;
  // Rotating a referenced secret creates a version with the same content. The draft can be rebased onto such a version
  // unchanged.
  const hasSameContent = isNewer && toBaseVersion(current).text === base.text;
  const isOutdated = isNewer && !hasSameContent;
  const hasEdits = changes?.length !== 0 || editSession.isPatch;
  useEffect(() => {
    if (hasSameContent) editSession.markPublished(toBaseVersion(current));
    else if (isOutdated && !hasEdits) editSession.fastForward(toBaseVersion(current));
  }, [hasSameContent, isOutdated, hasEdits, current, editSession]);
  return {
    view,
    base,
    root,
    changes,
    errors: diagnostics,
    isValidated,
    fieldErrors,
    isOutdated: isOutdated && hasEdits,
  };
}

export type DraftState = ReturnType<typeof useDraftState>;
