import { Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useAction } from '../../api/actions';
import type { ApiSchemas } from '../../api/client';
import { useRollbackDryRun } from '../../api/dry-run';
import { hasCode } from '../../api/problem';
import { projectPermissionsQuery, schemaQuery } from '../../api/queries';
import { draftOf, saveDraft } from '../../editing/document/drafts';
import { DryRunWarnings } from '../../editing/publishing/dry-run-warnings';
import { notifyRejection } from '../../editing/publishing/request-notices';
import { pretty } from '../../json/json-tree';
import { ConfirmButton } from '../../ui/confirm-button';
import { ErrorAlert } from '../../ui/error-alert';
import { notifyError } from '../../ui/notices';
import { rejectionReasons } from '../promotion/config-preview';
import { buildRestoreRequest, recreateConfig } from './publish-config';

/** Restores a deleted config as it was, or opens its content under Create config, where it can get another schema. */
export function RestoreConfig({ revision }: { readonly revision: ApiSchemas['RevisionDto'] }) {
  const { projectId, key, version, schemaId, content } = revision;
  const navigate = useNavigate();
  const permissions = useQuery(projectPermissionsQuery(projectId)).data?.permissions ?? [];
  const canRollBack = permissions.includes('config.rollback');
  const schema = useQuery({ ...schemaQuery(schemaId), staleTime: 0 });
  const isSchemaDeleted = hasCode(schema.error, 'schema-not-found');
  const dryRun = useRollbackDryRun(canRollBack ? buildRestoreRequest(revision).items : []);
  const reasons = isSchemaDeleted ? ['Its schema was deleted'] : dryRun.previews.flatMap(rejectionReasons);
  const restore = useAction({
    mutationFn: recreateConfig,
    onError: (error, deleted) => notifyRejection(error, () => buildRestoreRequest(deleted)),
  });
  const draftKey = { kind: 'new-config', projectId } as const;
  const edit = (): void => {
    const fields = { key, schemaId: isSchemaDeleted ? '' : schemaId, origin: `version ${version} of ${key}` };
    if (saveDraft({ ...draftKey, baseVersion: 0, text: pretty(content.text), fields }))
      void navigate({ to: '/projects/$projectId/new-config', params: { projectId } });
    else notifyError(new Error('The content is too large for a draft. Restore it with cg restore.'));
  };
  if (!permissions.includes('config.create') || schema.isPending) return null;
  return (
    <>
      <DryRunWarnings dryRun={dryRun} />
      {reasons.length > 0 && (
        <ErrorAlert title="It cannot be restored unchanged" error={new Error(`${reasons.join('. ')}.`)} />
      )}
      <Group justify="center">
        {canRollBack && reasons.length === 0 && (
          <Button onClick={() => restore.mutate(revision)} loading={restore.isPending || dryRun.isPending}>
            Restore version {version}
          </Button>
        )}
        {draftOf(draftKey) ? (
          <ConfirmButton
            label="Edit and restore"
            target={key}
            size="sm"
            message="This replaces your unpublished draft under Create config."
            onConfirm={edit}
          />
        ) : (
          <Button variant="default" onClick={edit}>
            Edit and restore
          </Button>
        )}
      </Group>
    </>
  );
}
