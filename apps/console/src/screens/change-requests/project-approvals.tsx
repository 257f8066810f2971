import type { ChangeRequest } from '../../api/change-requests';
import { Person } from '../../ui/people';
import { RequestProject } from './request-project';

/** The approvals of each protected project, for an open change request that spans projects. */
export function ProjectApprovals({ request }: { request: ChangeRequest }) {
  const { state, approvals: allApprovals, approvalsNeeded, projectApprovals = [] } = request;
  const [first, second] = projectApprovals;
  // The totals are enough, unless they include a project that the user cannot see.
  const matchesTotals = !second && first?.missing === approvalsNeeded - allApprovals.length;
  const protectedProjects = projectApprovals.filter(({ needed }) => needed > 0);
  if (state !== 'open' || matchesTotals || protectedProjects.length === 0) return null;
  return (
    <ul className="changes" aria-label="Approvals by project">
      {protectedProjects.map(({ projectId, needed, missing, approvals }) => (
        <li key={projectId}>
          <RequestProject projectId={projectId} />:{' '}
          {missing === 0 ? 'approved' : `${approvals.length} of ${needed} approvals`}
          {approvals.map(({ id, name }) => (
            <span key={id}>
              , <Person id={id} name={name} />
            </span>
          ))}
        </li>
      ))}
    </ul>
  );
}
