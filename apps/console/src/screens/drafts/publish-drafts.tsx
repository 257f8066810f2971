import { holdsPlainData } from '@config-guardian/values';
import { Checkbox, Group, Stack, Text, TextInput } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import { useAction } from '../../api/actions';
import { api, dataOf } from '../../api/client';
import { hasCode, messageOf } from '../../api/problem';
import { configQuery, queryClient, revisionQuery } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { deleteDraft, type Draft, draftIdOf, type DraftKey, draftOf, saveDraft } from '../../editing/document/drafts';
import { rebaseDraft } from '../../editing/document/rebase-draft';
import { changesBetween } from '../../json/json-changes';
import { patchBetween } from '../../api/json-patches';
import { useDryRun } from '../../api/dry-run';
import { JsonText } from '../../json/json-text';
import { parseJson } from '../../json/json-tree';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { type EditableContent, OfferSecrets } from '../../editing/secret-inputs/offer-secrets';
import { truncateTitle } from '../../editing/publishing/request-notices';
import type { ProjectFamily } from '../../ui/project-family';
import { ChangeList } from '../../ui/change-list';
import { ConfirmButton } from '../../ui/confirm-button';
import { EnvironmentBadge, environmentNameOf } from '../../ui/environment';
import { ConfigLink } from '../../ui/links';
import { undoChangesets } from '../../editing/publishing/undo-changes';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { UserText } from '../../ui/user-text';
import '../config/config.css';
import { RejectionReasons, wouldBeRejected } from '../promotion/config-preview';
import { Form } from '../../ui/form';
import { findNewerVersion } from './newer-version';

interface PublishDraftsProps {
  readonly family: ProjectFamily;
  readonly drafts: readonly Draft[];
}

interface PublishInput {
  readonly submittedDrafts: readonly Draft[];
  readonly intent: WriteIntent;
}

/** Deletes the published drafts, except those that were edited again in the meantime. */
const deletePublishedDrafts = (submittedDrafts: readonly Draft[]): void =>
  submittedDrafts.filter((draft) => draftOf(draft)?.text === draft.text).forEach(deleteDraft);

/** `NewerVersionMerge` then merges any newer version into the draft. */
const refetchConfig = ({ projectId, key }: DraftKey): void =>
  void queryClient.invalidateQueries({ ...configQuery(projectId, key), exact: true });

function editableDraftOf(draftKey: DraftKey): EditableContent | undefined {
  const draft = draftOf(draftKey);
  return draft && { text: draft.text, replace: (text) => void saveDraft({ ...draft, text }) };
}

const describeDrafts = (drafts: readonly Draft[]): string =>
  new Set(drafts.map(({ key }) => key)).size === 1 ? String(drafts[0]?.key) : `${drafts.length} configs`;

const projectsOf = (family: ProjectFamily, drafts: readonly Draft[]) =>
  family.accessible.filter(({ id }) => drafts.some(({ projectId }) => projectId === id));

/** Returns the end of a sentence, such as ` in staging, production`. */
const describeEnvironments = (family: ProjectFamily, drafts: readonly Draft[]): string =>
  family.hasEnvironments ? ` in ${projectsOf(family, drafts).map(environmentNameOf).join(', ')}` : '';

const toItem = ({ projectId, key, baseVersion, text }: Draft) => ({
  projectId,
  key,
  operation: 'update' as const,
  expectedVersion: baseVersion,
  content: new JsonText(text),
});

/** Shows the changes of each draft in any environment, and publishes the selected drafts as one changeset. */
export function PublishDrafts({ family, drafts }: PublishDraftsProps) {
  const [excludedIds, setExcludedIds] = useState<ReadonlySet<string>>(new Set());
  const reviews = useDraftReviews(drafts);
  const selectedDrafts = drafts.filter((draft, index) => !excludedIds.has(draftIdOf(draft)) && reviews[index]?.isReady);
  const targets = projectsOf(family, selectedDrafts);
  const approvalCounts = useQueries({ queries: targets.map(({ id }) => projectProtectionQuery(id)) }).map(
    ({ data }) => data?.approvals ?? 0,
  );
  const dryRun = useDryRun(selectedDrafts.map(toItem));
  const { previews } = dryRun;
  useEffect(() => {
    // An error with `currentVersion` is a version conflict.
    for (const item of previews) if (item.errors.some(({ currentVersion }) => currentVersion)) refetchConfig(item);
  }, [previews]);
  const stageErrorsIn = (projectId: string) =>
    previews
      .flatMap((item) => (item.projectId === projectId ? item.errors : []))
      .filter(({ keyword }) => keyword === 'stages-required');
  /** An environment that requires a rollout, and so cannot share a changeset with the other selected ones. */
  const separateTarget = targets.length > 1 ? targets.findLast(({ id }) => stageErrorsIn(id).length > 0) : undefined;
  const targetWithMostApprovals = targets[approvalCounts.lastIndexOf(Math.max(...approvalCounts))];
  /** The footer follows the protection settings of this one environment. */
  const strictest = separateTarget ?? targetWithMostApprovals ?? family.current;
  const isPartlyProtected = approvalCounts.includes(0) && approvalCounts.some(Boolean);
  const changeset = useChangeset(family, selectedDrafts);
  const { title, setTitle, defaultTitle, note, setNote, publish, buildRequest, finish } = changeset;
  const findDisabledReason = (): string | undefined => {
    if (selectedDrafts.length === 0) return 'Select at least one config';
    return previews.some(wouldBeRejected) ? 'Fix or deselect the rejected drafts' : undefined;
  };
  const toggle = (id: string): void => {
    const next = new Set(excludedIds);
    if (!next.delete(id)) next.add(id);
    setExcludedIds(next);
    publish.reset();
  };
  return (
    <Form>
      <Stack>
        {reviews.map((review) => (
          <DraftRow
            key={draftIdOf(review.draft)}
            family={family}
            review={review}
            previews={previews}
            isSelected={selectedDrafts.includes(review.draft)}
            onToggle={() => toggle(draftIdOf(review.draft))}
          />
        ))}
        {separateTarget && (
          <Text>
            <UserText>{environmentNameOf(separateTarget)}</UserText> requires its own rollout. Select only its drafts,
            or deselect them to publish the others.
          </Text>
        )}
        {!separateTarget && isPartlyProtected && (
          <Text c="dimmed">
            <UserText>{environmentNameOf(strictest)}</UserText> is protected, so all selected drafts wait for approval
            together. Deselect its drafts to publish the others now.
          </Text>
        )}
        <Group align="flex-start" grow>
          <TextInput
            label="Title"
            placeholder={selectedDrafts.length > 0 ? defaultTitle : undefined}
            maxLength={200}
            value={title}
            onChange={(event) => setTitle(event.currentTarget.value)}
          />
          <TextInput
            label="Reason"
            placeholder="Optional"
            maxLength={500}
            value={note}
            onChange={(event) => setNote(event.currentTarget.value)}
          />
        </Group>
        <OfferSecrets contentOf={editableDraftOf} />
        <PublishActions
          // A confirmation of the size guard must not carry over to other drafts.
          key={`${drafts.length} ${[...excludedIds].join()}`}
          projectId={strictest.id}
          dryRun={dryRun}
          changes={selectedDrafts.map(({ projectId }) => ({ projectId, operation: 'update' }))}
          label={publishLabel(selectedDrafts.length, drafts.length)}
          canRollOut={targets.length <= 1}
          {...(separateTarget && { previewErrors: stageErrorsIn(separateTarget.id) })}
          onPublish={(intent) => publish.mutate({ submittedDrafts: selectedDrafts, intent })}
          mutation={publish}
          onOutdated={() => drafts.forEach(refetchConfig)}
          disabledReason={findDisabledReason()}
          buildRequest={buildRequest}
          onRequested={() => finish(selectedDrafts)}
        />
      </Stack>
    </Form>
  );
}

function useChangeset(family: ProjectFamily, selectedDrafts: readonly Draft[]) {
  const [title, setTitle] = useState('');
  const [note, setNote] = useState('');
  const defaultTitle = truncateTitle(
    `Update ${describeDrafts(selectedDrafts)}${describeEnvironments(family, selectedDrafts)}`,
  );
  const buildChangeset = (submittedDrafts: readonly Draft[]) => ({
    title: title.trim() || defaultTitle,
    ...(note && { note }),
    items: submittedDrafts.map(toItem),
  });
  const finish = (submittedDrafts: readonly Draft[]): void => {
    deletePublishedDrafts(submittedDrafts);
    setTitle('');
    setNote('');
  };
  const buildRequest = async () => {
    const changeset = buildChangeset(selectedDrafts);
    const items = changeset.items.map(async (item) => {
      const base = await queryClient.fetchQuery(revisionQuery(item.projectId, item.key, item.expectedVersion));
      return { ...item, patch: [...patchBetween(base.content.text, item.content.text)] };
    });
    return { ...changeset, items: await Promise.all(items) };
  };
  const publish = useChange(
    ({ submittedDrafts, intent }: PublishInput, header, query) => {
      const body = { ...buildChangeset(submittedDrafts), ...intent };
      return dataOf(api.POST('/v1/changesets', { params: { header, query }, body }));
    },
    {
      onDone: (result, { submittedDrafts }) => {
        finish(submittedDrafts);
        const isOnlyBase =
          family.hasEnvironments && submittedDrafts.every(({ projectId }) => projectId === family.parent?.id);
        const subject = `${describeDrafts(submittedDrafts)}${describeEnvironments(family, submittedDrafts)}`;
        // The response type also covers a dry run, which has `valid` and no ID.
        const ids = 'valid' in result ? [] : [result.id];
        reportPublished(
          `Published ${subject}.${isOnlyBase ? ' Not promoted to any environment yet.' : ''}`,
          submittedDrafts,
          {
            label: 'Undo',
            run: () => void undoChangesets(ids, { successMessage: `Undid the change to ${subject}.` }),
          },
        );
      },
      showsErrorsInline: true,
    },
  );
  return { title, setTitle, defaultTitle, note, setNote, publish, buildRequest, finish };
}

/** Loads the base version of each draft, and finds any version that was published since. */
function useDraftReviews(drafts: readonly Draft[]) {
  const baseQueries = useQueries({
    queries: drafts.map(({ projectId, key, baseVersion }) => revisionQuery(projectId, key, baseVersion)),
  });
  const currentQueries = useQueries({
    queries: drafts.map(({ projectId, key }) => ({ ...configQuery(projectId, key), staleTime: 0 })),
  });
  return drafts.map((draft, index) => {
    const base = baseQueries[index]?.data;
    const isBaseGone = hasCode(baseQueries[index]?.error, 'version-gone');
    const newerVersion = findNewerVersion(draft.baseVersion, base, currentQueries[index]?.data);
    const isReady = !isBaseGone && newerVersion === undefined && parseJson(draft.text).root !== undefined;
    return { draft, base, isBaseGone, newerVersion, isReady };
  });
}

interface DraftRowProps {
  readonly family: ProjectFamily;
  readonly review: ReturnType<typeof useDraftReviews>[number];
  readonly previews: ReturnType<typeof useDryRun>['previews'];
  readonly isSelected: boolean;
  readonly onToggle: () => void;
}

function DraftRow({ family, review, previews, isSelected, onToggle }: DraftRowProps) {
  const { draft, base, isBaseGone, newerVersion, isReady } = review;
  const { projectId, key, text } = draft;
  const [project] = projectsOf(family, [draft]);
  const rejected = previews.find((item) => draftIdOf(item) === draftIdOf(draft) && wouldBeRejected(item));
  const before = base && parseJson(base.content.text).root;
  const { root: after, syntaxErrors } = parseJson(text);
  return (
    <Stack gap={4}>
      <Group gap="sm">
        <Checkbox
          aria-label={`Publish ${key}${describeEnvironments(family, [draft])}`}
          checked={isSelected}
          disabled={!isReady}
          onChange={onToggle}
        />
        <ConfigLink config={{ projectId, key }} fw={600} />
        {family.hasEnvironments && project && <EnvironmentBadge project={project} />}
        <ConfirmButton
          ml="auto"
          label="Discard"
          target={`${key}${describeEnvironments(family, [draft])}`}
          message="Your unpublished edits will be lost."
          onConfirm={() => deleteDraft(draft)}
        />
      </Group>
      {isBaseGone && (
        <span className="error">
          This draft is based on version {draft.baseVersion}, which was pruned or erased. Open the config to copy the
          draft.
        </span>
      )}
      {!isBaseGone && newerVersion !== undefined && <NewerVersionMerge draft={draft} version={newerVersion} />}
      {after ? (
        before && (
          <ChangeList configKey={key} changes={changesBetween(before, after)} isPlainData={holdsPlainData(base)} />
        )
      ) : (
        <span className="error">Invalid JSON: {syntaxErrors[0]?.message}</span>
      )}
      {rejected && <RejectionReasons item={rejected} />}
    </Stack>
  );
}

function publishLabel(selectedCount: number, draftCount: number): string {
  if (draftCount <= 1) return 'Publish draft';
  return selectedCount === draftCount ? `Publish all ${draftCount}` : `Publish ${selectedCount} of ${draftCount}`;
}

/** Merges a newer version into a draft, or explains why it cannot. */
function NewerVersionMerge({ draft: { projectId, key }, version }: { draft: DraftKey; version: number }) {
  const { mutate, error } = useAction({ mutationFn: (newer: number) => rebaseDraft({ projectId, key }, newer) });
  useEffect(() => mutate(version), [mutate, version]);
  return error ? (
    <span className="error">{messageOf(error)}</span>
  ) : (
    <span className="hint">Merging version {version}…</span>
  );
}
