import { Button, Stack, Text } from '@mantine/core';
import { useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { Problem } from '../../api/problem';
import { useAction } from '../../api/actions';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { type EditableContent, OfferSecrets } from '../../editing/secret-inputs/offer-secrets';
import { undoChangesets } from '../../editing/publishing/undo-changes';
import { canRollOut, ConfigPreview, needsApproval, wouldBeRejected } from '../promotion/config-preview';
import { OmittedCopies } from '../sharing/omitted-copies';
import { NoteInput } from '../../ui/note-input';
import { notifyError, notifySuccess, notifyWarning } from '../../ui/notices';
import { UserText } from '../../ui/user-text';
import { FileWarnings } from './file-warnings';
import { applyImport, importedText, type ImportPlan, planEditedImport, prepareRequestItems } from './import-plan';

const pageSize = 20;

interface ImportPreviewProps {
  readonly plan: ImportPlan;
  readonly onBack: () => void;
  readonly onClose: () => void;
}

export function ImportPreview({ plan: initialPlan, onBack, onClose }: ImportPreviewProps) {
  const [plan, setPlan] = useState(initialPlan);
  const edit = useAction({
    mutationFn: ({ key, text }: { readonly key: string; readonly text: string }) => planEditedImport(plan, key, text),
    onSuccess: setPlan,
    onError: (error) => notifyError(error),
  });
  const contentOf = ({ key }: { readonly key: string }): EditableContent => ({
    text: importedText(plan, key),
    replace: (text) => edit.mutate({ key, text }),
  });
  const { projectId, batches, newSchemas, configCount, onConflict, warnings, linkedConfigs } = plan;
  const [note, setNote] = useState('');
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const items = batches.flat().sort((a, b) => Number(wouldBeRejected(b)) - Number(wouldBeRejected(a)));
  const createdCount = items.filter(({ operation }) => operation === 'create').length;
  const rejectedCount = items.filter(wouldBeRejected).length;
  const publish = useAction({
    mutationFn: (intent: WriteIntent) => applyImport(plan, { ...intent, ...(note && { note }) }),
    onSuccess: ({ changesets }) => {
      const ids = changesets.flatMap((changeset) => ('id' in changeset ? changeset.id : []));
      const count = changesets.reduce((sum, changeset) => sum + changeset.items.length, 0);
      onClose();
      notifySuccess(`Imported ${formatCount(count, 'config')}.`, {
        label: 'Undo import',
        run: () => void undoChangesets(ids, { successMessage: 'Undid the import.' }),
      });
    },
    onError: (error) => {
      const writtenCount = error instanceof Problem && error.document?.changesets?.length;
      if (writtenCount)
        notifyWarning(
          `Partly imported: ${writtenCount} of ${batches.length} changesets. Repeat the import for the rest.`,
        );
    },
  });
  const buildRequests = async () =>
    (await prepareRequestItems(plan)).map((batch) => ({
      title: `Import ${formatCount(batch.length, 'config')}`,
      items: batch,
      ...(note && { note }),
    }));
  return (
    <Stack>
      <Text fw={600} role="status">
        {createdCount} new, {items.length - createdCount} changed, {configCount - items.length - linkedConfigs.length}{' '}
        {onConflict === 'skip' ? 'skipped' : 'unchanged'}
      </Text>
      <FileWarnings warnings={warnings} />
      <OmittedCopies copies={linkedConfigs} />
      {items.slice(0, visibleCount).map((item) => (
        <ConfigPreview key={item.key} item={item} isSelected onSelect={undefined} />
      ))}
      {visibleCount < items.length && (
        <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show more
        </Button>
      )}
      {newSchemas.length > 0 && (
        <Text size="sm" c="dimmed">
          New schemas, created when you submit: <UserText>{newSchemas.join(', ')}</UserText>
        </Text>
      )}
      {batches.length > 1 && (
        <Text size="sm">These configs are published as {batches.length} changesets, one after another.</Text>
      )}
      <NoteInput value={note} onChange={setNote} />
      {!edit.isPending && <OfferSecrets contentOf={contentOf} />}
      <PublishActions
        dryRun={{ previews: items, warnings: plan.writeWarnings }}
        disabled={edit.isPending}
        projectId={projectId}
        label="Import"
        onPublish={publish.mutate}
        mutation={publish}
        needsApproval={items.some(needsApproval)}
        canRollOut={batches.length === 1 && canRollOut(items)}
        previewErrors={items.flatMap(({ errors }) => errors)}
        disabledReason={
          items.length === 0
            ? 'Nothing to import'
            : rejectedCount > 0
              ? `${formatCount(rejectedCount, 'config')} would be rejected`
              : undefined
        }
        changes={items}
        buildRequest={buildRequests}
        onRequested={onClose}
        onBack={onBack}
      />
    </Stack>
  );
}
