import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo } from 'react';
import type { ApiSchemas } from '../../api/client';
import { checkAgainstSchema, checkConfig } from '../../api/content-check';
import { schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { secretsQuery } from '../../editing/secret-inputs/secrets';
import { useSubject } from '../../api/subject';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { useValidation } from '../../editing/document/use-validation';
import { useIsPlainData } from '../../ui/plain-data-context';
import { useLocatedErrors } from '../../editing/form/errors/use-located-errors';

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
  const { root } = view.parsed;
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
  const errors = changes?.length === 0 ? undefined : validation?.errors;
  const { diagnostics, fieldErrors } = useLocatedErrors(view.parsed, errors);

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
