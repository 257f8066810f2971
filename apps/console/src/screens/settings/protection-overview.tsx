import { Text } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { projectProtectionQuery } from '../../api/change-requests';
import type { Project } from '../../shell/project-family';
import { environmentNameOf } from '../../ui/environment';
import { UserText } from '../../ui/user-text';

/** Says which of a base project and its environments require approval. */
export function ProtectionOverview({ projects }: { projects: readonly Project[] }) {
  const protections = useQueries({ queries: projects.map(({ id }) => projectProtectionQuery(id)) });
  if (protections.some(({ data }) => data === undefined)) return null;
  const namesOf = (isProtected: boolean): string =>
    projects
      .filter((_project, position) => Boolean(protections[position]?.data?.approvals) === isProtected)
      .map(environmentNameOf)
      .join(', ') || 'none';
  return (
    <Text size="sm" c="dimmed">
      <UserText>{`Protected: ${namesOf(true)}. Not protected: ${namesOf(false)}.`}</UserText>
    </Text>
  );
}
