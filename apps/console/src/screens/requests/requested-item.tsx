import { Button, Paper, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { revision } from '../../api/queries';
import type { WholeRequest } from '../../api/requests';
import { Difference } from '../../document/difference';
import { pretty } from '../../json/json-tree';
import { Awaited } from '../../ui/awaited';
import { TextLink } from '../../ui/links';
import { Written } from '../../ui/written-text';
import { fates, ItemChanges } from '../promotion/promoted-config';
import { RequestPlace } from './request-place';

type Item = WholeRequest['items'][number];

interface RequestedItemProps {
  readonly item: Item;
  /** Whether the full diff is shown from the start. */
  readonly isOpen: boolean;
}

/** The changes that a change request makes to one config. */
export function RequestedItem({ item, isOpen: isOpenAtFirst }: RequestedItemProps) {
  const { projectId, key, operation, expectedVersion, currentVersion } = item;
  const [isOpen, whole] = useDisclosure(isOpenAtFirst);
  const hasText = expectedVersion > 0 && (operation === 'update' || operation === 'rollback');
  // If the config has changed since, the change request's own notice already says so.
  const errors = expectedVersion === currentVersion ? item.errors : [];
  return (
    <Paper withBorder p="md">
      <Stack gap="xs">
        <div>
          <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
            <Written isCode>{key}</Written>
          </TextLink>{' '}
          {fates[operation]} <span className="mark">in</span> <RequestPlace projectId={projectId} />
        </div>
        <ItemChanges item={{ ...item, errors }} />
        {hasText && isOpen && <Texts item={item} />}
        {hasText && !isOpen && (
          <Button variant="subtle" size="compact-sm" onClick={whole.open} me="auto">
            Show full diff
          </Button>
        )}
      </Stack>
    </Paper>
  );
}

function Texts({ item: { projectId, key, expectedVersion, content } }: Pick<RequestedItemProps, 'item'>) {
  return (
    <Awaited answer={useQuery(revision(projectId, key, expectedVersion))}>
      {(before) => (
        <Difference
          before={pretty(before.content.text)}
          after={pretty(content.text)}
          labels={[`Version ${expectedVersion}`, 'Proposed']}
        />
      )}
    </Awaited>
  );
}
