import { Alert, Button, Select } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useParams, useSearch, useNavigate } from '@tanstack/react-router';
import { useMemo } from 'react';
import { useAction } from '../../api/actions';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import {
  allMembersQuery,
  type AuditFilter,
  auditLogQuery,
  currentUserQuery,
  projectPermissionsQuery,
  usersQuery,
} from '../../api/queries';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { UserText } from '../../ui/user-text';
import { Screen } from '../../ui/screen';
import { StatusBadge } from '../../ui/status-badge';
import { ErrorAlert } from '../../ui/error-alert';
import { toTimeBounds } from '../../ui/timeline/time-range';
import { Timeline } from '../../ui/timeline/timeline';
import { canShowChanges, RecordedChange } from './recorded-change';
import { RecordConfigs, RecordProjects, RecordSummary } from './record-summary';
import { FilterBar } from '../../ui/timeline/filter-bar';
import {
  ConfigFilter,
  type FilterInputProps,
  ProjectFilter,
  SuggestInput,
  useSyncedText,
} from '../../ui/timeline/filter-inputs';
import { type AuditSearch, readAuditSearch } from './audit-search';

type AuditCategory = NonNullable<AuditFilter['category']>;

/** A project's own audit log covers only the current environment. The system audit log includes all of them. */
function toProjectFilter(projectId: string | undefined, { project, production }: AuditSearch): AuditFilter {
  if (projectId !== undefined) return { projectId };
  if (production === 'true') return { project, production: true };
  return project ? { projectId: project, include: 'environments' } : {};
}

function toAuditFilter(
  projectId: string | undefined,
  { who, what, project, config, production, ...range }: AuditSearch,
): AuditFilter {
  return {
    ...toProjectFilter(projectId, { project, production }),
    ...((projectId ?? project) && config && { configKey: config }),
    ...(who && { actorId: who }),
    ...(what && { category: what as AuditCategory }),
    ...toTimeBounds(range),
  };
}

/** The audit log of one project or, for system administrators, of everything. */
export function AuditScreen() {
  const { projectId } = useParams({ strict: false });
  const { data: currentUser } = useQuery(currentUserQuery());
  const { data: access } = useQuery({ ...projectPermissionsQuery(projectId ?? ''), enabled: projectId !== undefined });
  const canRead = projectId === undefined ? currentUser?.isAdmin : access?.permissions.includes('audit.read');
  if (canRead !== false) return <AuditLog projectId={projectId} />;
  return (
    <Empty isPage icon="audit" title="Only administrators can view the audit log">
      {projectId === undefined ? (
        <TextLink to="/activity">View config activity</TextLink>
      ) : (
        <TextLink to="/projects/$projectId/activity" params={{ projectId }}>
          View config activity
        </TextLink>
      )}
    </Empty>
  );
}

function AuditLog({ projectId }: { readonly projectId: string | undefined }) {
  const search: AuditSearch = useSearch({ strict: false });
  const { data: currentUser } = useQuery(currentUserQuery());
  // A preset counts back from now, which would change the query on every render.
  const filter = useMemo(() => toAuditFilter(projectId, search), [projectId, search]);
  const list = useInfiniteQuery(auditLogQuery(filter));
  const verify = useAction({ mutationFn: () => dataOf(api.GET('/v1/audit/verify')) });
  const isFiltered = Object.values(search).some(Boolean) || list.isPlaceholderData;
  return (
    <Screen
      title={projectId ? 'Audit log' : 'System audit log'}
      subtitle="Every change, including rejected ones. Records are hash-chained, so tampering can be detected."
      actions={
        currentUser?.isAdmin && (
          <Button variant="default" onClick={() => verify.mutate()} loading={verify.isPending}>
            Verify integrity
          </Button>
        )
      }
    >
      {verify.error && <ErrorAlert error={verify.error} />}
      {verify.data && (
        <Alert color={verify.data.valid ? 'teal' : 'red'} role="status">
          {verify.data.valid
            ? `All ${verify.data.checked} records are intact.`
            : `Record ${verify.data.firstBroken?.index} failed verification: ${verify.data.firstBroken?.reason}`}
        </Alert>
      )}
      <AuditFilters projectId={projectId} search={search} />
      <PagedView query={list} height={240}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="audit" title={isFiltered ? 'No matching records' : 'No records yet'} />
          ) : (
            <Timeline
              entries={items}
              columns={[...(projectId === undefined ? ['Project'] : []), 'Event', 'Actor']}
              isStale={list.isPlaceholderData}
            >
              {(record) => <RecordCells record={record} showsProject={projectId === undefined} />}
            </Timeline>
          )
        }
      </PagedView>
    </Screen>
  );
}

interface RecordCellsProps {
  readonly record: ApiSchemas['AuditDto'];
  /** Whether the list covers all projects, so that each row shows its project. */
  readonly showsProject: boolean;
}

/** One record, expandable to show the values that it changed. */
function RecordCells({ record, showsProject }: RecordCellsProps) {
  const [isOpen, details] = useDisclosure();
  return (
    <>
      {showsProject && (
        <td className="day-place">
          <RecordProjects subject={record.subject} />
        </td>
      )}
      <td className="day-main">
        <RecordSummary record={record} />{' '}
        {record.outcome === 'rejected' && (
          <StatusBadge tone="red">{`rejected: ${record.code?.replaceAll('-', ' ')}`}</StatusBadge>
        )}
        {canShowChanges(record) && (
          <button type="button" className="link" aria-expanded={isOpen} onClick={details.toggle}>
            {isOpen ? 'Hide changes' : 'Show changes'}
          </button>
        )}
        {!isOpen && <RecordConfigs subject={record.subject} />}
        {isOpen && (
          <div>
            <RecordedChange record={record} />
          </div>
        )}
      </td>
      <td className="day-people">
        <Actor record={record} />
      </td>
    </>
  );
}

function Actor({ record }: { record: ApiSchemas['AuditDto'] }) {
  const { id, name } = record.user ?? { id: record.actorId, name: record.actorEmail };
  if (name !== null) return <UserText>{name}</UserText>;
  if (id === null) return 'system';
  // The actor filter finds an erased user only by ID.
  return (
    <TextLink to="." search={{ who: id }}>
      a deleted user
    </TextLink>
  );
}

const categoryLabels: Readonly<Record<AuditCategory, string>> = {
  config: 'Configs',
  changeset: 'Changesets',
  request: 'Change requests',
  rollout: 'Rollouts',
  secret: 'Secrets',
  schema: 'Schemas',
  share: 'Sharing',
  project: 'Projects',
  environment: 'New environments',
  protection: 'Protection',
  'api-key': 'API keys',
  role: 'Members',
  'team-role': 'Team roles',
  delegation: 'Delegation',
  webhook: 'Webhooks',
  user: 'Users',
  team: 'Teams',
  session: 'Sessions',
  token: 'API tokens',
  cluster: 'Cluster',
};
/** These categories do not belong to a project. */
const globalCategories: ReadonlySet<string> = new Set(['schema', 'user', 'team', 'session', 'token', 'cluster']);

interface AuditFiltersProps {
  /** The current project, or undefined in the system audit log. */
  readonly projectId: string | undefined;
  readonly search: AuditSearch;
}

/**
 * The audit log filters. Their values are stored in the URL, so that a filtered view can be shared. On a phone they
 * are collapsed unless a filter is set.
 */
function AuditFilters({ projectId, search }: AuditFiltersProps) {
  const navigate = useNavigate();
  const updateFilters = (next: Partial<Record<keyof AuditSearch, string | undefined>>): void =>
    void navigate({ to: '.', search: readAuditSearch({ ...search, ...next }), replace: true });
  const filteredProjectId = projectId ?? search.project;
  const isProductionOnly = search.production === 'true';
  return (
    <FilterBar
      label="Filter audit log"
      search={search}
      onChange={updateFilters}
      isInitiallyOpen={Boolean(search.who ?? search.what ?? search.project ?? search.config)}
      production={
        projectId === undefined && {
          isOn: isProductionOnly,
          title: 'Records of production environments, and of changes to who can reach them',
          toggle: () => updateFilters({ production: isProductionOnly ? '' : 'true' }),
        }
      }
    >
      <ActorFilter projectId={projectId} value={search.who ?? ''} onChange={(who) => updateFilters({ who })} />
      <Select
        aria-label="Category"
        placeholder="Category"
        data={Object.entries(categoryLabels)
          .filter(([value]) => projectId === undefined || !globalCategories.has(value))
          .map(([value, label]) => ({ value, label }))}
        clearable
        clearButtonProps={{ 'aria-label': 'Clear category' }}
        value={search.what ?? null}
        onChange={(what) => updateFilters({ what: what ?? '' })}
      />
      {projectId === undefined && (
        <ProjectFilter
          value={search.project ?? null}
          // The config filter is specific to a project.
          onChange={(id) => updateFilters({ project: id ?? '', config: '' })}
        />
      )}
      {filteredProjectId !== undefined && (
        <ConfigFilter
          projectId={filteredProjectId}
          value={search.config ?? ''}
          onChange={(config) => updateFilters({ config })}
        />
      )}
    </FilterBar>
  );
}

function ActorFilter({ projectId, ...props }: FilterInputProps & { readonly projectId: string | undefined }) {
  const [text, setText] = useSyncedText(props.value);
  const { data: matchingUsers = [] } = useInfiniteQuery({ ...usersQuery(text), enabled: projectId === undefined });
  const { data: members = [] } = useQuery({ ...allMembersQuery(projectId ?? ''), enabled: projectId !== undefined });
  // A disabled query still returns cached data, so this can include users that other screens have loaded.
  const suggestions = [...new Set([...matchingUsers, ...members].map(({ email }) => email))];
  return (
    <SuggestInput {...{ ...props, text, setText, suggestions }} label="Actor" placeholder="Actor’s email address" />
  );
}
