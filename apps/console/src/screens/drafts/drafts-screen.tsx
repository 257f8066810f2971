import { Group, Paper, Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { changesetsQuery } from '../../api/queries';
import { useAllDrafts, useDrafts } from '../../editing/document/drafts';
import { undoTitle } from '../../editing/publishing/undo-title';
import { useProjectFamily } from '../../ui/project-family';
import { Empty } from '../../ui/empty';
import { TextLink, ConfigLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { Table, RowButton, TimeCell } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';
import { DraftList } from './draft-list';
import { PublishDrafts } from './publish-drafts';
import { UndoDialog } from './undo-dialog';
import { usePermission } from '../../api/use-permission';

/** Lists the drafts in this browser tab outside of any project. */
export function AllDraftsScreen() {
  const drafts = useAllDrafts();
  return (
    <Screen title="Drafts" subtitle="This browser tab keeps your edits until you publish or discard them.">
      {drafts.length > 0 ? <DraftList drafts={drafts} /> : <Empty icon="changes" title="No drafts" />}
    </Screen>
  );
}

/** Lists the unpublished drafts in this browser tab, and the project's published changesets. */
export function DraftsScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/changes' });
  const family = useProjectFamily(projectId);
  const drafts = useDrafts(...(family?.accessible.map(({ id }) => id) ?? [projectId]));
  const otherDrafts = useAllDrafts().filter((draft) => draft.kind !== undefined || !drafts.includes(draft));
  const list = useInfiniteQuery(changesetsQuery(projectId));
  return (
    <Screen title="Drafts" subtitle="Publish drafts of several configs atomically, as one changeset.">
      {family && drafts.length > 0 && (
        <Paper withBorder p="md">
          <Title order={2} mb="md">
            Unpublished drafts
          </Title>
          <PublishDrafts family={family} drafts={drafts} />
        </Paper>
      )}
      {otherDrafts.length > 0 && (
        <Stack gap="xs">
          <Title order={2}>Other drafts in this tab</Title>
          <DraftList drafts={otherDrafts} />
        </Stack>
      )}
      <PagedView query={list}>
        {(items) =>
          items.length > 0 ? (
            <Stack gap="xs">
              <Title order={2}>Published changesets</Title>
              <Changesets projectId={projectId} changesets={items} />
            </Stack>
          ) : (
            drafts.length + otherDrafts.length === 0 && (
              <Empty icon="changes" title="No drafts">
                <p>Edit configs without publishing them, and your drafts will appear here.</p>
                <TextLink to="/projects/$projectId/configs" params={{ projectId }}>
                  View configs
                </TextLink>
              </Empty>
            )
          )
        }
      </PagedView>
    </Screen>
  );
}

interface ChangesetsProps {
  readonly projectId: string;
  readonly changesets: readonly ApiSchemas['ChangesetDto'][];
}

function Changesets({ projectId, changesets: items }: ChangesetsProps) {
  const canUndo = usePermission(projectId, 'config.update');
  const [changesetToUndo, setChangesetToUndo] = useState<ApiSchemas['ChangesetDto']>();
  /**
   * Maps the ID of each changeset that undid another to an "Undo: …" title, which replaces the title that the server
   * generated.
   */
  const undoTitles = new Map(items.map(({ revertedBy, title }) => [revertedBy, undoTitle(title)]));
  return (
    <>
      <Table columns={['Title', 'Configs', 'Author', 'When']} hasActions>
        {items.map((changeset) => {
          const { id, title, note, items, isUndone, isPartlyUndone, createdBy, createdByName, createdAt } = changeset;
          const name = undoTitles.get(id) ?? title;
          return (
            <tr key={id}>
              <td>
                <b>
                  <UserText>{name}</UserText>
                </b>
                {note && note !== name && <UserNote text={note} />}
              </td>
              <td>
                {items.slice(0, 6).map(({ projectId: itemProjectId, key, version }, index) => (
                  <span key={`${itemProjectId} ${key}`}>
                    {index > 0 && ', '}
                    <ConfigLink
                      config={{ projectId: itemProjectId, key }}
                      search={{ tab: 'history', ...(version > 1 && { from: version - 1, to: version }) }}
                    />
                  </span>
                ))}
                {items.length > 6 && ` and ${items.length - 6} more`}
              </td>
              <td data-label="By">
                <Person id={createdBy} name={createdByName} />
              </td>
              <TimeCell time={createdAt} />
              <td className="col-narrow">
                <Group justify="flex-end">
                  {isPartlyUndone && <span className="tag">partly undone</span>}
                  {isUndone ? (
                    <span className="tag">undone</span>
                  ) : (
                    canUndo && (
                      <RowButton
                        label="Undo"
                        target={name}
                        onClick={() => setChangesetToUndo({ ...changeset, title: name })}
                      />
                    )
                  )}
                </Group>
              </td>
            </tr>
          );
        })}
      </Table>
      {changesetToUndo && <UndoDialog change={changesetToUndo} onClose={() => setChangesetToUndo(undefined)} />}
    </>
  );
}
