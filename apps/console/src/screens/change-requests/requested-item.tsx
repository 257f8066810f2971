import { Button, Paper, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { revisionQuery } from '../../api/queries';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { DiffView } from '../../document/diff-view';
import { pretty } from '../../json/json-tree';
import { textChangeOf } from '../../json/text-values';
import { QueryView } from '../../ui/query-view';
import { TextLink } from '../../ui/links';
import { MissingChanges } from '../../ui/removed-content';
import { UserText } from '../../ui/user-text';
import { operationLabels, ItemChanges } from '../promotion/config-preview';
import { PatchList } from './patch-list';
import { RequestProject } from './request-project';

type Item = ChangeRequestDetail['items'][number];

interface RequestedItemProps {
  readonly item: Item;
  /** Whether the full diff is shown from the start. */
  readonly isDiffInitiallyOpen: boolean;
}

/** The changes that a change request makes to one config. */
export function RequestedItem({ item, isDiffInitiallyOpen }: RequestedItemProps) {
  const { projectId, key, operation, expectedVersion, currentVersion, contentRemoved } = item;
  const [isDiffOpen, diff] = useDisclosure(isDiffInitiallyOpen);
  const hasDiff =
    !contentRemoved &&
    expectedVersion > 0 &&
    !textChangeOf(undefined, item.content.text) &&
    (!item.patch || item.changes.length > 0) &&
    (operation === 'update' || operation === 'rollback');
  // Hide validation errors if the config has a newer version, because the notice above already reports that conflict.
  const errors = expectedVersion === currentVersion ? item.errors : [];
  return (
    <Paper withBorder p="md">
      <Stack gap="xs">
        <div>
          <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
            <UserText isCode>{key}</UserText>
          </TextLink>{' '}
          {operationLabels[operation]} <span className="mark">in</span> <RequestProject projectId={projectId} />
        </div>
        {contentRemoved ? <MissingChanges reason={contentRemoved} /> : <ItemChanges item={{ ...item, errors }} />}
        {item.patch && (
          <div>
            <span className="hint">Patch. Other values of this config are not affected.</span>
            <PatchList patch={item.patch} />
          </div>
        )}
        {hasDiff && isDiffOpen && <FullDiff item={item} />}
        {hasDiff && !isDiffOpen && (
          <Button variant="subtle" size="compact-sm" onClick={diff.open} me="auto">
            Show full diff
          </Button>
        )}
      </Stack>
    </Paper>
  );
}

function FullDiff({ item: { projectId, key, expectedVersion, content } }: Pick<RequestedItemProps, 'item'>) {
  return (
    <QueryView query={useQuery(revisionQuery(projectId, key, expectedVersion))}>
      {(before) => (
        <DiffView
          areChangesListed
          before={pretty(before.content.text)}
          after={pretty(content.text)}
          labels={[`Version ${expectedVersion}`, 'Proposed']}
        />
      )}
    </QueryView>
  );
}
