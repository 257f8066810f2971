import { Group } from '@mantine/core';
import { EnvironmentBadge } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import type { ProjectRoles } from './roles-by-project';

/** Two table cells: a project, and the role in each of its environments. */
export const ProjectRoleCells = ({ project: { name, entryId, roles } }: { project: ProjectRoles }) => (
  <>
    <td>
      <TextLink to="/projects/$projectId/members" params={{ projectId: entryId }} fw={500} c="inherit">
        <UserText>{name}</UserText>
      </TextLink>
    </td>
    <td>
      <Group gap="md" style={{ rowGap: 4 }}>
        {roles.map(({ role, environments }) => (
          <Group key={role} gap={4}>
            {role} in{' '}
            {environments.map((environment) => (
              <EnvironmentBadge key={environment ?? ''} project={{ environment }} />
            ))}
          </Group>
        ))}
      </Group>
    </td>
  </>
);
