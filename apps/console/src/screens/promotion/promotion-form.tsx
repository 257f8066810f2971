import { Button, Checkbox, Group, Alert } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { truncate } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { promote, previewPromotion } from '../../api/promotions';
import { queryClient } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { useDrafts } from '../../editing/document/drafts';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { undoChangesets } from '../../editing/publishing/undo-changes';
import type { Project } from '../../ui/project-family';
import { ErrorAlert } from '../../ui/error-alert';
import { NoteInput } from '../../ui/note-input';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { notifyWarning } from '../../ui/notices';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { ConfigDifference } from './config-difference';
import { canRollOut, needsApproval, rejectionReasons, wouldBeRejected } from './config-preview';
import { DeletionWarning } from './deletion-warning';
import { type Choices, type Difference, isLinked, type PromotionScope, selectAllConfigs } from './differences';
import { usePromotion } from './use-promotion';
import { pinnedPreview, refreshPinnedPreviews } from '../../ui/use-pinned';
import { joinSentences } from '../../api/problem';

interface PromotionFormProps {
  readonly scope: PromotionScope;
  readonly onChooseBase: () => void;
  /** Called only for whole configs, because copying fields does not promote a version. */
  readonly onPromoted: ((target: Project) => void) | undefined;
  readonly onClose: () => void;
}

/** Ten thousand configs can differ, and each visible one loads its note. */
const pageSize = 25;

function refreshPreviews(): void {
  refreshPinnedPreviews(['promotion']);
  void queryClient.resetQueries({ queryKey: ['dry run'] });
}

/** Lists the differences between two environments, and promotes the selected fields or whole configs. */
export function PromotionForm(props: PromotionFormProps) {
  const { scope, onChooseBase } = props;
  const { source, target, configKey } = scope;
  const [choices, setChoices] = useState<Choices>(new Map());
  const [keepConflicts, setKeepConflicts] = useInputState(false);
  const [note, setNote] = useState('');
  const [visibleCount, setVisibleCount] = useState(pageSize);
  const hasDrafts = useDrafts(source.id).some(({ key }) => configKey === undefined || key === configKey);
  const plan = usePromotion(scope, choices, keepConflicts);
  const { list, items, dryRun, previewError, subject } = plan;
  const { previews } = dryRun;
  const { publish, buildRequest, disabledReason } = usePublishPromotion(props, plan, note);
  const differences = list.data?.filter((difference) => !isLinked(difference)) ?? [];
  const linkedKeys = list.data?.filter(isLinked).map(({ key }) => key) ?? [];
  const rejected = previews.filter(wouldBeRejected);
  const notices = list.data && (
    <>
      <SourceBehind scope={scope} differences={differences} onChooseBase={onChooseBase} />
      {linkedKeys.length > 0 && (
        <p>
          Linked configs are not promoted, because each environment has its own link:{' '}
          <UserText isCode>{linkedKeys.join(', ')}</UserText>
        </p>
      )}
    </>
  );
  if (list.data && differences.length === 0)
    return (
      <>
        {notices}
        <p>Nothing to promote.{linkedKeys.length === 0 && ' The published values are the same.'}</p>
      </>
    );
  return (
    <>
      {notices}
      <QueryView query={list}>
        {() => <Shortcuts scope={scope} differences={differences} onSelect={setChoices} />}
      </QueryView>
      {differences.slice(0, visibleCount).map((difference) => (
        <ConfigDifference
          key={difference.key}
          scope={scope}
          difference={difference}
          choice={choices.get(difference.key)}
          preview={previews.find(({ projectId, key }) => projectId === target.id && key === difference.key)}
          onChange={(choice) => setChoices(new Map(choices).set(difference.key, choice))}
          conflictRemedy={
            <Checkbox
              label={`Keep the conflicting lines of ${target.environment}, and merge the rest`}
              mb="xs"
              checked={keepConflicts}
              onChange={setKeepConflicts}
            />
          }
        />
      ))}
      {visibleCount < differences.length && (
        <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show more ({differences.length - visibleCount} left)
        </Button>
      )}
      {previewError && <ErrorAlert error={previewError} onRetry={refreshPreviews} />}
      {rejected.slice(0, pageSize).map((item) => (
        <ErrorAlert
          key={`${item.projectId} ${item.key}`}
          title={`${item.key} would be rejected in ${[source, target].find(({ id }) => id === item.projectId)?.environment ?? 'base'}`}
          error={new Error(joinSentences(rejectionReasons(item)))}
          onRetry={refreshPreviews}
        />
      ))}
      {previews.length > 0 && (
        <span className="hint">
          Selected: <UserText>{subject}</UserText>.
          {items.length > 0 && ' A copied field becomes an override, which later changes in base do not replace.'}
        </span>
      )}
      {hasDrafts && <span>Your unpublished drafts are not included.</span>}
      <DeletionWarning items={previews} />
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        dryRun={dryRun}
        projectId={previews.find(needsApproval)?.projectId ?? target.id}
        label={`Promote to ${target.environment}`}
        onPublish={publish.mutate}
        mutation={publish}
        canRollOut={canRollOut(previews)}
        previewErrors={previews.flatMap(({ errors }) => errors)}
        onOutdated={refreshPreviews}
        disabledReason={disabledReason}
        disabled={disabledReason !== undefined || previews.length === 0}
        changes={previews}
        buildRequest={buildRequest}
        onRequested={props.onClose}
      />
    </>
  );
}

/** Whole configs are sent as a `promotion`, and single fields as the `items` of a changeset. They cannot be mixed. */
function usePublishPromotion(props: PromotionFormProps, plan: ReturnType<typeof usePromotion>, note: string) {
  const { target } = props.scope;
  const { items, promotion, subject, dryRun } = plan;
  const title = truncateTitle(`Promote ${subject} to ${target.environment}`);
  const publish = useChange(
    async (intent: WriteIntent, header, query) => {
      if (promotion) return promote(target.id, { ...promotion, ...(note && { note }), ...intent }, header, query);
      const body = { title, note: note || title, items, ...intent };
      return {
        changesets: [await dataOf(api.POST('/v1/changesets', { params: { header, query }, body }))],
        unmerged: [],
      };
    },
    {
      showsErrorsInline: true,
      onDone: ({ changesets, unmerged }) => {
        props.onClose();
        if (promotion) props.onPromoted?.(target);
        const ids = changesets.flatMap((changeset) => ('id' in changeset ? changeset.id : []));
        const successMessage = `Undid the promotion to ${target.environment}.`;
        const undo = { label: 'Undo promotion', run: () => void undoChangesets(ids, { successMessage }) };
        const result = `${subject} promoted to ${target.environment}.`;
        if (unmerged.length > 0)
          return notifyWarning([result, ...unmerged.map(({ message }) => message)].join(' '), undo);
        const promoted = changesets.flatMap((changeset) => ('id' in changeset ? changeset.items : []));
        reportPublished(result, promoted, undo);
      },
    },
  );
  const buildRequest = () => ({
    title,
    note: note || null,
    ...(promotion ? { promotion: { ...promotion, projectId: target.id } } : { items }),
  });
  const findDisabledReason = (): string | undefined => {
    if (promotion && items.length > 0) return 'Promote fields and whole configs separately';
    if (!promotion && items.length === 0) return 'Select a field or a whole config';
    const rejected = dryRun.previews.find(wouldBeRejected);
    return rejected && `${rejected.key} would be rejected`;
  };
  return { publish, buildRequest, disabledReason: findDisabledReason() };
}

interface ShortcutsProps {
  readonly scope: PromotionScope;
  readonly differences: readonly Difference[];
  readonly onSelect: (choices: Choices) => void;
}

function Shortcuts({ scope, differences, onSelect }: ShortcutsProps) {
  if (!scope.canReadBase)
    return <span className="hint">Overrides are not marked, because you have no role in base.</span>;
  if (scope.configKey) return null;
  const allConfigs = selectAllConfigs(differences);
  return (
    <Group gap="xs">
      <Button variant="default" size="compact-sm" disabled={allConfigs.size === 0} onClick={() => onSelect(allConfigs)}>
        Select all configs
      </Button>
      <Button variant="default" size="compact-sm" onClick={() => onSelect(new Map())}>
        Clear
      </Button>
      <span className="hint">Selecting all skips older values and overrides.</span>
    </Group>
  );
}

interface SourceBehindProps {
  readonly scope: PromotionScope;
  readonly differences: readonly Difference[];
  readonly onChooseBase: () => void;
}

/**
 * Warns if the environment that the user promotes from lacks changes of the base project. For example, base has version
 * 7 of a config and staging only version 5, so a promotion from staging leaves production two versions behind.
 */
function SourceBehind({ scope, differences, onChooseBase }: SourceBehindProps) {
  const { source, target, configKey, canReadBase } = scope;
  const isSourceAnEnvironment = source.parentId !== null;
  // This previews a promotion directly from base, to compare it with the one that the user chose. Without
  // `keepConflicts`, it would omit base's edits to a multiline string that the target has edited too.
  const { data: fromBase } = useQuery({
    queryKey: ['promotion', target.id, 'from base', source.id, configKey],
    enabled: canReadBase && isSourceAnEnvironment,
    ...pinnedPreview,
    queryFn: () => previewPromotion(target.id, { keepConflicts: true, ...(configKey && { keys: [configKey] }) }),
  });
  // Start with the configs in which the target is behind base, and keep those in which the source is behind too.
  const outdatedInTarget = (fromBase?.items ?? []).filter(({ changes }) => changes.length > 0);
  const differencesByKey = new Map(differences.map((difference) => [difference.key, difference]));
  const outdatedInBoth = outdatedInTarget.filter(({ key, baseVersion: latestBaseVersion }) => {
    const difference = differencesByKey.get(key);
    const isSourceSameAsTarget = difference === undefined;
    return isSourceSameAsTarget || baseVersionInSource(difference) !== latestBaseVersion;
  });
  const outdatedKeys = outdatedInBoth.map(({ key }) => key);
  if (outdatedKeys.length === 0) return null;
  return (
    <Alert role="status" title={`${source.environment} is behind base`}>
      It lacks the latest changes to <UserText isCode>{truncate(outdatedKeys.join(', '), 200)}</UserText>. Promote them
      to {source.environment} first, or take them directly from base.
      <Group mt="xs">
        <Button variant="default" size="xs" onClick={onChooseBase}>
          Use base as the source
        </Button>
      </Group>
    </Alert>
  );
}

/** Returns the version of the base project's config that the source environment has received. */
function baseVersionInSource({ item: previewFromSource, right: sourceConfig }: Difference): number | undefined {
  // There is no preview for a config that a promotion would leave alone.
  return previewFromSource?.baseVersion ?? sourceConfig?.baseVersion;
}
