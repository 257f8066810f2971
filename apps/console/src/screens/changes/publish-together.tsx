import { Checkbox, Group, Paper, Stack, TextInput, Title } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { config, revision } from '../../api/queries';
import { useChange } from '../../api/use-change';
import type { Draft } from '../../document/drafts';
import { draftOf, dropDraft } from '../../document/drafts';
import { changesBetween } from '../../json/json-changes';
import { JsonText } from '../../json/json-text';
import { parseJson } from '../../json/json-tree';
import { PublishWays } from '../../publishing/publish-ways';
import { useFamily } from '../../shell/family';
import { ChangeList } from '../../ui/change-list';
import { ConfirmButton } from '../../ui/confirm-button';
import { TextLink } from '../../ui/links';
import { Written } from '../../ui/written-text';
import '../config/config.css';
import { newerVersion } from './newer-version';

interface PublishTogetherProps {
  readonly projectId: string;
  readonly drafts: readonly Draft[];
}

interface Sent {
  readonly sent: readonly Draft[];
  readonly emergency: string | undefined;
}

/** Deletes the published drafts, except those that were edited again in the meantime. */
const dropSent = (sent: readonly Draft[]): void =>
  sent.filter((draft) => draftOf(draft)?.text === draft.text).forEach(dropDraft);

/** Shows each draft's changes, and publishes the selected drafts as one changeset. */
export function PublishTogether({ projectId, drafts }: PublishTogetherProps) {
  const [left, setLeft] = useState<ReadonlySet<string>>(new Set());
  const [title, setTitle] = useState('');
  const family = useFamily(projectId);
  const isBase = family?.isDivided === true && family.here.parentId === null;
  const [note, setNote] = useState('');
  const bases = useQueries({ queries: drafts.map(({ key, baseVersion }) => revision(projectId, key, baseVersion)) });
  const present = useQueries({ queries: drafts.map(({ key }) => config(projectId, key)) });
  /** For each draft, the version published since its base, if any. */
  const newer = drafts.map(({ baseVersion }, place) =>
    newerVersion(baseVersion, bases[place]?.data, present[place]?.data),
  );
  const isReady = ({ text }: Draft, place: number): boolean =>
    newer[place] === undefined && parseJson(text).root !== undefined;
  const chosen = drafts.filter((draft, place) => !left.has(draft.key) && isReady(draft, place));
  const changesetOf = (sent: readonly Draft[]) => ({
    ...{ title, ...(note && { note }) },
    items: sent.map(({ key, baseVersion, text }) => ({
      ...{ projectId, key, operation: 'update' as const, expectedVersion: baseVersion },
      content: new JsonText(text),
    })),
  });
  const publish = useChange(
    ({ sent, emergency }: Sent, header) => {
      const body = { ...changesetOf(sent), ...(emergency && { emergency }) };
      return dataOf(api.POST('/v1/changesets', { params: { header }, body }));
    },
    {
      changes: [['project', projectId]],
      done: (_result, { sent }) =>
        (sent.length === 1 ? `Published ${sent[0]?.key}` : `Published ${sent.length} configs`) +
        (isBase ? ' in base. Not promoted to any environment yet.' : '.'),
      onDone: (_result, { sent }) => dropSent(sent),
      isQuiet: true,
    },
  );
  const toggle = (key: string): void => {
    const next = new Set(left);
    if (!next.delete(key)) next.add(key);
    setLeft(next);
  };
  return (
    <Paper withBorder p="md" component="form" onSubmit={(event: FormEvent) => event.preventDefault()}>
      <Stack>
        <Title order={2}>Unpublished drafts</Title>
        {drafts.map((draft, place) => {
          const { key, text } = draft;
          const before = bases[place]?.data && parseJson(bases[place].data.content.text).root;
          const { root: after, mistakes } = parseJson(text);
          return (
            <Stack key={key} gap={4}>
              <Group gap="sm">
                <Checkbox
                  aria-label={`Publish ${key}`}
                  checked={chosen.includes(draft)}
                  disabled={!isReady(draft, place)}
                  onChange={() => toggle(key)}
                />
                <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
                  <Written isCode>{key}</Written>
                </TextLink>
                <ConfirmButton
                  label="Discard"
                  of={key}
                  question="Your unpublished edits will be lost."
                  onConfirm={() => dropDraft(draft)}
                />
              </Group>
              {newer[place] !== undefined && (
                <span className="error">
                  Version {newer[place]} has been published since. Open the config to merge it.
                </span>
              )}
              {after ? (
                before && <ChangeList changes={changesBetween(before, after)} />
              ) : (
                <span className="error">Invalid JSON: {mistakes[0]?.message}</span>
              )}
            </Stack>
          );
        })}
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
        <PublishWays
          projectId={projectId}
          label={`Publish ${chosen.length > 1 ? `all ${chosen.length}` : 'draft'}`}
          onPublish={(emergency) => publish.mutate({ sent: chosen, emergency })}
          isPublishing={publish.isPending}
          error={
            hasCode(publish.error, 'version-conflict')
              ? new Error('Some of these configs have newer versions. Open them to merge.')
              : publish.error
          }
          hindrance={
            chosen.length === 0 ? 'Select at least one config' : title.trim() === '' ? 'Enter a title' : undefined
          }
          wanted={() => changesetOf(chosen)}
          onAsked={() => dropSent(chosen)}
        />
      </Stack>
    </Paper>
  );
}
