import { Button, Group, Stack, Title } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { changesets, permissions } from '../../api/queries';
import { useDrafts } from '../../document/drafts';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { More } from '../../ui/more';
import { Person } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { PublishTogether } from './publish-together';
import { UndoChangeset } from './undo-changeset';
import { undoOf } from './undo-title';

/** Lists this tab's unpublished drafts and the project's published changesets. */
export function ChangesScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/changes' });
  const drafts = useDrafts(projectId);
  const list = useInfiniteQuery(changesets(projectId));
  return (
    <Screen title="Drafts" about="Publish drafts of several configs atomically, as one changeset.">
      {drafts.length > 0 && <PublishTogether key={drafts.length} projectId={projectId} drafts={drafts} />}
      <Awaited answer={list}>
        {(found) =>
          found.length > 0 ? (
            <Stack gap="xs">
              <Title order={2}>Published changesets</Title>
              <Changesets projectId={projectId} changesets={found} />
            </Stack>
          ) : (
            drafts.length === 0 && (
              <Empty icon="changes" title="No drafts">
                <p>Edit configs without publishing them, and your drafts will appear here.</p>
                <TextLink to="/projects/$projectId/configs" params={{ projectId }}>
                  View configs
                </TextLink>
              </Empty>
            )
          )
        }
      </Awaited>
      <More {...list} />
    </Screen>
  );
}

interface ChangesetsProps {
  readonly projectId: string;
  readonly changesets: readonly Shapes['ChangesetDto'][];
}

function Changesets({ projectId, changesets: found }: ChangesetsProps) {
  const { data: may } = useQuery(permissions(projectId));
  const [undone, setUndone] = useState<Shapes['ChangesetDto']>();
  /** Titles for the changesets that undid others. The node's own titles for them use different wording. */
  const names = new Map(found.map(({ revertedBy, title }) => [revertedBy, undoOf(title)]));
  return (
    <>
      <table className="rows">
        <thead>
          <tr>
            <th>Title</th>
            <th>Configs</th>
            <th>Author</th>
            <th>When</th>
            <th>
              <span className="sr-only">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {found.map((changeset) => {
            const { id, title, note, items, revertedBy, createdBy, createdByName, createdAt } = changeset;
            const name = names.get(id) ?? title;
            return (
              <tr key={id}>
                <td>
                  <b>
                    <Written>{name}</Written>
                  </b>
                  {note && note !== name && (
                    <div className="aside">
                      <Written>{note}</Written>
                    </div>
                  )}
                </td>
                <td>
                  {items.slice(0, 6).map(({ projectId: place, key, version }, at) => (
                    <span key={`${place} ${key}`}>
                      {at > 0 && ', '}
                      <TextLink
                        to="/projects/$projectId/configs/$key"
                        params={{ projectId: place, key }}
                        search={{ tab: 'history', ...(version > 1 && { from: version - 1, to: version }) }}
                      >
                        <Written isCode>{key}</Written>
                      </TextLink>
                    </span>
                  ))}
                  {items.length > 6 && ` and ${items.length - 6} more`}
                </td>
                <td data-label="By">
                  <Person id={createdBy} name={createdByName} />
                </td>
                <td className="col-narrow">
                  <When time={createdAt} />
                </td>
                <td className="col-narrow">
                  <Group justify="flex-end">
                    {revertedBy ? (
                      <span className="tag">undone</span>
                    ) : (
                      may?.permissions.includes('config.update') && (
                        <Button
                          size="compact-sm"
                          variant="default"
                          aria-label={`Undo ${name}`}
                          onClick={() => setUndone(changeset)}
                        >
                          Undo
                        </Button>
                      )
                    )}
                  </Group>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {undone && <UndoChangeset projectId={projectId} changeset={undone} onClose={() => setUndone(undefined)} />}
    </>
  );
}
