import { Checkbox, Group, Paper, Stack, TextInput, Title } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { configQuery, queryClient, revisionQuery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import type { Draft } from '../../document/drafts';
import { draftOf, deleteDraft } from '../../document/drafts';
import { changesBetween } from '../../json/json-changes';
import { patchBetween } from '../../json/json-patches';
import { JsonText } from '../../json/json-text';
import { parseJson } from '../../json/json-tree';
import { DryRunWarnings } from '../../publishing/dry-run-warnings';
import { PublishActions } from '../../publishing/publish-actions';
import type { WriteIntent } from '../../publishing/publish-actions';
import { useProjectFamily } from '../../shell/project-family';
import { ChangeList } from '../../ui/change-list';
import { ConfirmButton } from '../../ui/confirm-button';
import { TextLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import '../config/config.css';
import { findNewerVersion } from './newer-version';

interface PublishDraftsProps {
  readonly projectId: string;
  readonly drafts: readonly Draft[];
}

interface PublishInput {
  readonly submittedDrafts: readonly Draft[];
  readonly intent: WriteIntent;
}

/** Deletes the published drafts, except those that were edited again in the meantime. */
const deletePublishedDrafts = (submittedDrafts: readonly Draft[]): void =>
  submittedDrafts.filter((draft) => draftOf(draft)?.text === draft.text).forEach(deleteDraft);

/** Shows each draft's changes, and publishes the selected drafts as one changeset. */
export function PublishDrafts({ projectId, drafts }: PublishDraftsProps) {
  const [excludedKeys, setExcludedKeys] = useState<ReadonlySet<string>>(new Set());
  const [title, setTitle] = useState('');
  const family = useProjectFamily(projectId);
  const isBase = family?.hasEnvironments === true && family.current.parentId === null;
  const [note, setNote] = useState('');
  const baseQueries = useQueries({
    queries: drafts.map(({ key, baseVersion }) => revisionQuery(projectId, key, baseVersion)),
  });
  const currentQueries = useQueries({ queries: drafts.map(({ key }) => configQuery(projectId, key)) });
  /** For each draft, the version published since its base, if any. */
  const newerVersions = drafts.map(({ baseVersion }, index) =>
    findNewerVersion(baseVersion, baseQueries[index]?.data, currentQueries[index]?.data),
  );
  const isBaseGone = (index: number): boolean => hasCode(baseQueries[index]?.error, 'version-gone');
  const isReady = ({ text }: Draft, index: number): boolean =>
    !isBaseGone(index) && newerVersions[index] === undefined && parseJson(text).root !== undefined;
  const selectedDrafts = drafts.filter((draft, index) => !excludedKeys.has(draft.key) && isReady(draft, index));
  const buildChangeset = (submittedDrafts: readonly Draft[]) => ({
    title,
    ...(note && { note }),
    items: submittedDrafts.map(({ key, baseVersion, text }) => ({
      projectId,
      key,
      operation: 'update' as const,
      expectedVersion: baseVersion,
      content: new JsonText(text),
    })),
  });
  const buildRequest = async () => {
    const changeset = buildChangeset(selectedDrafts);
    const items = changeset.items.map(async (item) => {
      const base = await queryClient.fetchQuery(revisionQuery(projectId, item.key, item.expectedVersion));
      return { ...item, patch: [...patchBetween(base.content.text, item.content.text)] };
    });
    return { ...changeset, items: await Promise.all(items) };
  };
  const publish = useChange(
    ({ submittedDrafts, intent }: PublishInput, header) => {
      const body = { ...buildChangeset(submittedDrafts), ...intent };
      return dataOf(api.POST('/v1/changesets', { params: { header }, body }));
    },
    {
      invalidates: [['project', projectId]],
      successMessage: (_result, { submittedDrafts }) =>
        (submittedDrafts.length === 1
          ? `Published ${submittedDrafts[0]?.key}`
          : `Published ${submittedDrafts.length} configs`) +
        (isBase ? ' in base. Not promoted to any environment yet.' : '.'),
      onDone: (_result, { submittedDrafts }) => deletePublishedDrafts(submittedDrafts),
      showsErrorsInline: true,
    },
  );
  const toggle = (key: string): void => {
    const next = new Set(excludedKeys);
    if (!next.delete(key)) next.add(key);
    setExcludedKeys(next);
    publish.reset();
  };
  return (
    <Paper withBorder p="md" component="form" onSubmit={(event: FormEvent) => event.preventDefault()}>
      <Stack>
        <Title order={2}>Unpublished drafts</Title>
        {drafts.map((draft, index) => {
          const { key, text } = draft;
          const before = baseQueries[index]?.data && parseJson(baseQueries[index].data.content.text).root;
          const { root: after, syntaxErrors } = parseJson(text);
          return (
            <Stack key={key} gap={4}>
              <Group gap="sm">
                <Checkbox
                  aria-label={`Publish ${key}`}
                  checked={selectedDrafts.includes(draft)}
                  disabled={!isReady(draft, index)}
                  onChange={() => toggle(key)}
                />
                <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
                  <UserText isCode>{key}</UserText>
                </TextLink>
                <ConfirmButton
                  label="Discard"
                  target={key}
                  message="Your unpublished edits will be lost."
                  onConfirm={() => deleteDraft(draft)}
                />
              </Group>
              {isBaseGone(index) && (
                <span className="error">
                  This draft is based on version {draft.baseVersion}, which was pruned or erased. Open the config to
                  copy the draft.
                </span>
              )}
              {!isBaseGone(index) && newerVersions[index] !== undefined && (
                <span className="error">
                  Version {newerVersions[index]} has been published since. Open the config to merge it.
                </span>
              )}
              {after ? (
                before && <ChangeList changes={changesBetween(before, after)} />
              ) : (
                <span className="error">Invalid JSON: {syntaxErrors[0]?.message}</span>
              )}
            </Stack>
          );
        })}
        <DryRunWarnings items={buildChangeset(selectedDrafts).items} />
        <Group align="flex-start">
          <TextInput
            label="Title"
            placeholder="Summarize the change"
            className="grow"
            maxLength={200}
            value={title}
            onChange={(event) => setTitle(event.currentTarget.value)}
          />
          <TextInput
            label="Reason"
            placeholder="Optional"
            className="grow"
            maxLength={500}
            value={note}
            onChange={(event) => setNote(event.currentTarget.value)}
          />
        </Group>
        <PublishActions
          // A confirmation of the size guard must not carry over to other drafts.
          key={[...excludedKeys].join()}
          projectId={projectId}
          label={`Publish ${selectedDrafts.length > 1 ? `all ${selectedDrafts.length}` : 'draft'}`}
          canRollOut
          onPublish={(intent) => publish.mutate({ submittedDrafts: selectedDrafts, intent })}
          isPublishing={publish.isPending}
          error={
            hasCode(publish.error, 'version-conflict')
              ? new Error('Some of these configs have newer versions. Open them to merge.')
              : publish.error
          }
          disabledReason={
            selectedDrafts.length === 0
              ? 'Select at least one config'
              : title.trim() === ''
                ? 'Enter a title'
                : undefined
          }
          buildRequest={buildRequest}
          onRequested={() => deletePublishedDrafts(selectedDrafts)}
        />
      </Stack>
    </Paper>
  );
}
