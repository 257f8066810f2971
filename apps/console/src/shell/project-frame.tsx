import { useQuery } from '@tanstack/react-query';
import { Outlet, useParams } from '@tanstack/react-router';
import { useEffect } from 'react';
import { hasCode } from '../api/problem';
import { projectQuery } from '../api/queries';
import { Empty } from '../ui/empty';
import { TextLink } from '../ui/links';
import { ErrorAlert } from '../ui/error-alert';
import { Emergencies } from './emergencies';
import { rememberEnvironment } from './last-environment';

/** The layout of all project screens. */
export function ProjectFrame() {
  const { projectId } = useParams({ from: '/projects/$projectId' });
  const { error, data, refetch } = useQuery(projectQuery(projectId));
  useEffect(() => data && rememberEnvironment(data), [data]);
  if (hasCode(error, 'project-not-found'))
    return (
      <Empty isPage icon="projects" title="Project not found">
        <p>It may not exist, or you may not be a member. A project admin can add you.</p>
        <TextLink to="/">All projects</TextLink>
      </Empty>
    );
  if (error && !data) return <ErrorAlert error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <Emergencies projectId={projectId} />
      <Outlet />
    </>
  );
}
