import { Alert, Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useMutation, useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import type { AuditFilter } from '../../api/queries';
import { auditLogQuery, currentUserQuery, projectPermissionsQuery } from '../../api/queries';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { EmailAddress } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { ErrorAlert } from '../../ui/error-alert';
import { ClockTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { AuditFilters } from './audit-filters';
import type { AuditSearch } from './audit-search';
import { toTimeBound } from './audit-search';
import { canShowChanges, RecordedChange } from './recorded-change';
import { RecordProjects, RecordSummary } from './record-summary';

function toAuditFilter(
  projectId: string | undefined,
  { who, what, project, config, from, to }: AuditSearch,
): AuditFilter {
  const [since, until] = [toTimeBound(from, 'from'), toTimeBound(to, 'to')];
  const scopeId = projectId ?? project;
  return {
    ...(scopeId && { projectId: scopeId, ...(config && { configKey: config }) }),
    // A project's own audit log covers only the current environment. The system audit log's project filter includes all
    // environments.
    ...(projectId === undefined && project && { include: 'environments' }),
    ...(who && { actorId: who }),
    ...(what && { command: what }),
    ...(since && { since }),
    ...(until && { until }),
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
  const list = useInfiniteQuery(auditLogQuery(toAuditFilter(projectId, search)));
  const verify = useMutation({ mutationFn: () => dataOf(api.GET('/v1/audit/verify')) });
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
      <QueryView query={list} height={240}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="audit" title={isFiltered ? 'No matching records' : 'No records yet'} />
          ) : (
            <Table columns={['Event', projectId === undefined && 'Project', 'Actor', 'When']}>
              {items.map((record) => (
                <Row key={record.index} record={record} showsProject={projectId === undefined} />
              ))}
            </Table>
          )
        }
      </QueryView>
      <LoadMore {...list} />
    </Screen>
  );
}

interface RowProps {
  readonly record: ApiSchemas['AuditDto'];
  /** Whether the list covers all projects, so that each row shows its project. */
  readonly showsProject: boolean;
}

/** One record, expandable to show the values that it changed. */
function Row({ record, showsProject }: RowProps) {
  const [isOpen, details] = useDisclosure();
  return (
    <>
      <tr>
        <td>
          <RecordSummary record={record} />{' '}
          {record.outcome === 'rejected' && <span className="tag">rejected: {record.code?.replaceAll('-', ' ')}</span>}
          {canShowChanges(record) && (
            <button type="button" className="link" aria-expanded={isOpen} onClick={details.toggle}>
              {isOpen ? 'Hide changes' : 'Show changes'}
            </button>
          )}
        </td>
        {showsProject && (
          <td className="where" data-label="In">
            <RecordProjects subject={record.subject} />
          </td>
        )}
        <td className="who" data-label="By">
          <Actor record={record} />
        </td>
        <td className="col-narrow">
          <ClockTime time={record.at} />
        </td>
      </tr>
      {isOpen && (
        <tr className="detail">
          <td colSpan={showsProject ? 4 : 3}>
            <RecordedChange record={record} />
          </td>
        </tr>
      )}
    </>
  );
}

/**
 * Shows who made the change. A sign-in record has no actor, so it shows the user who signed in, who is the record's
 * subject.
 */
function Actor({ record: { actorId, actorEmail, command, subject } }: { record: ApiSchemas['AuditDto'] }) {
  const name = actorEmail ?? (command.startsWith('session.begin') ? subject.name : null);
  if (name !== null) return <EmailAddress text={name} />;
  return actorId === null ? 'system' : 'a deleted user';
}
