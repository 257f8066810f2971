import { formatCount, formatLastUse } from '@config-guardian/values';
import { Checkbox, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { expensive } from '../../api/freshness';
import { currentUserQuery, fetchAllPages } from '../../api/queries';
import { Empty } from '../../ui/empty';
import { fullNameOf } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { QueryView } from '../../ui/query-view';
import { Screen } from '../../ui/screen';
import { StatusBadge } from '../../ui/status-badge';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { formatDay } from '../../ui/relative-time';
import './access-review.css';

type ProjectAccess = ApiSchemas['ProjectAccessDto'];
type Access = ApiSchemas['AccessDto'];

export function AccessReviewScreen() {
  const { data: currentUser } = useQuery(currentUserQuery());
  if (currentUser?.isAdmin === false)
    return <Empty isPage icon="audit" title="Only system administrators can view the access review" />;
  return <AccessReview />;
}

function AccessReview() {
  const [production, setProduction] = useState(false);
  const [search, setSearch] = useState('');
  const query = useQuery({
    queryKey: ['access review', production],
    staleTime: 0,
    ...expensive,
    queryFn: ({ signal }) =>
      fetchAllPages((cursor) =>
        dataOf(api.GET('/v1/access-review', { params: { query: { production, limit: 200, cursor } }, signal })),
      ),
  });
  return (
    <Screen
      title="Access review"
      subtitle={
        <>
          Who can read or change each project, and through what. For a spreadsheet, run <code>cg access -o csv</code>.
        </>
      }
    >
      <Group>
        <Filter
          label="Filter the access review"
          placeholder="Project, person or team"
          value={search}
          onChange={setSearch}
        />
        <Checkbox
          label="Production only"
          checked={production}
          onChange={({ currentTarget }) => setProduction(currentTarget.checked)}
        />
      </Group>
      <QueryView query={query} height={240}>
        {(projects) => <ProjectList projects={filterProjects(projects, search)} />}
      </QueryView>
    </Screen>
  );
}

/** Keeps the projects whose name matches, and of the others only the matching access. */
function filterProjects(projects: readonly ProjectAccess[], search: string): readonly ProjectAccess[] {
  const matches = (text: string): boolean => text.toLowerCase().includes(search.trim().toLowerCase());
  const matchesAccess = ({ name, email = '', through = [] }: Access): boolean =>
    [name, email, ...through].some(matches);
  return projects
    .map((project) =>
      matches(fullNameOf(project)) ? project : { ...project, access: project.access.filter(matchesAccess) },
    )
    .filter(({ access }) => access.length > 0)
    .toSorted((a, b) => fullNameOf(a).localeCompare(fullNameOf(b)));
}

const ProjectList = ({ projects }: { readonly projects: readonly ProjectAccess[] }) =>
  projects.length === 0 ? (
    <Empty icon="audit" title="No matching projects" />
  ) : (
    <div>
      {projects.map((project) => (
        <ProjectDetails key={project.projectId} project={project} />
      ))}
    </div>
  );

function summarize(access: readonly Access[]): string {
  const users = access.filter(({ kind }) => kind === 'user');
  const editorIds = new Set(users.filter(({ role }) => role !== 'viewer').map(({ userId }) => userId));
  const countOf = (kind: Access['kind']): number => access.filter((entry) => entry.kind === kind).length;
  return [
    `${editorIds.size} of ${formatCount(new Set(users.map(({ userId }) => userId)).size, 'user')} can change`,
    formatCount(countOf('token'), 'API token'),
    formatCount(countOf('api-key'), 'API key'),
  ].join(' · ');
}

/** Renders its table only while it is open, because a company has thousands of entries. */
function ProjectDetails({ project }: { readonly project: ProjectAccess }) {
  const [isOpen, details] = useDisclosure();
  const { access } = project;
  const hasLeaversKey = access.some(({ userState }) => userState === 'deleted');
  return (
    <details className="project-access" onToggle={({ currentTarget }) => details.set(currentTarget.open)}>
      <summary>
        <b>
          <UserText>{fullNameOf(project)}</UserText>
        </b>{' '}
        <span className="hint">{summarize(access)}</span>{' '}
        {hasLeaversKey && <StatusBadge tone="orange">key of a deleted user</StatusBadge>}
      </summary>
      {isOpen && (
        <Table columns={['Who', 'Access', 'Through']}>
          {access.map((entry, position) => (
            <tr key={position}>
              <td>
                <UserText>{describeHolder(entry)}</UserText>
                {entry.kind === 'api-key' && <div className="hint">Last used: {formatLastUse(entry, formatDay)}</div>}
              </td>
              <td data-label="Access">
                <UserText>{entry.configs ? `${entry.role} of ${entry.configs.join(', ')}` : entry.role}</UserText>
              </td>
              <td data-label="Through">
                <UserText>{describePath(entry)}</UserText>
              </td>
            </tr>
          ))}
        </Table>
      )}
    </details>
  );
}

function describeHolder({ kind, name, hint, email = 'an erased user', userId, userState }: Access): string {
  const user = userState ? `${email} (${userState})` : email;
  if (kind === 'user') return user;
  if (kind === 'group') return `SSO group ${name}`;
  if (kind === 'token') return `API token “${name}” of ${user}`;
  return `API key ${name} …${hint}${userId === undefined ? '' : `, created by ${user}`}`;
}

const pathLabels: Readonly<Record<Access['via'], string>> = {
  role: 'own role',
  team: 'team',
  group: 'SSO group',
  'system-admin': 'system administration',
  token: 'its owner’s role',
  backup: 'backups',
  'api-key': 'API key',
  'link-to-owner': 'link from',
  'link-to-consumer': 'share with',
};

const describePath = ({ via, through = [] }: Access): string => `${pathLabels[via]} ${through.join(', ')}`.trim();
