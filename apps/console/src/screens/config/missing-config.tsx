import { Button, Stack } from '@mantine/core';
import { useInfiniteQuery, useMutation, useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { permissions, revision, revisions } from '../../api/queries';
import type { Place } from '../../document/drafts';
import { tellRefusal } from '../../publishing/asked';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { When } from '../../ui/when';
import { createAgain, requestedAgain } from './publication';

interface MissingConfigProps {
  readonly place: Place;
  readonly children: ReactNode;
}

/** Shown for a config that does not exist. If it was deleted, shows who deleted it and offers to restore it. */
export function MissingConfig({ place: { projectId, key }, children }: MissingConfigProps) {
  const { data: [deletion, last] = [] } = useInfiniteQuery(revisions(projectId, key));
  const { data: before } = useQuery({ ...revision(projectId, key, last?.version ?? 0), enabled: last !== undefined });
  const { data: may } = useQuery(permissions(projectId));
  const again = useMutation({
    mutationFn: createAgain,
    onError: (error, deleted) => tellRefusal(error, () => requestedAgain(deleted)),
  });
  return (
    <Empty icon="configs" title={deletion ? `${key} was deleted` : `Config ${key} not found`}>
      <Stack align="center" gap="sm">
        {deletion && (
          <span>
            By <Person id={deletion.createdBy} name={deletion.createdByName} />, <When time={deletion.createdAt} />
          </span>
        )}
        {before && may?.permissions.includes('config.create') && (
          <Button onClick={() => again.mutate(before)} loading={again.isPending}>
            Restore version {before.version}
          </Button>
        )}
        <TextLink to="/projects/$projectId/configs" params={{ projectId }}>
          All configs
        </TextLink>
      </Stack>
      {children}
    </Empty>
  );
}
