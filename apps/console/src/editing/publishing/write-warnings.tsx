import { capWarnings, maxWarningsPerCode } from '@config-guardian/values';
import type { Warning } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import { isRisk } from '../../api/dry-run';
import { Icon } from '../../ui/icons';
import { InlineLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import { RequestProject } from './request-project';

interface WriteWarningsProps {
  readonly warnings: readonly Warning[] | undefined;
  /** The projects that the change writes. A message names no project, so it gets a label if there are several. */
  readonly projectIds?: readonly string[];
}

/** Shows the server's warnings about a write, whatever their codes are. */
export function WriteWarnings({ warnings = [], projectIds = [] }: WriteWarningsProps) {
  const listed = capWarnings(warnings);
  const risks = listed.filter(isRisk);
  const hints = listed.filter((warning) => !isRisk(warning));
  const namesProjects = new Set([...projectIds, ...listed.map(({ projectId }) => projectId)]).size > 1;
  return (
    <>
      {risks.length > 0 && (
        <Alert color="orange" icon={<Icon name="alert" />} role="status" title="This change is risky" data-risks>
          <WarningList warnings={risks} namesProjects={namesProjects} />
        </Alert>
      )}
      {hints.length > 0 && (
        <Alert color="gray" py="xs" role="status" title={hints.length === 1 ? 'Hint' : 'Hints'}>
          <WarningList warnings={hints} namesProjects={namesProjects} />
        </Alert>
      )}
    </>
  );
}

function WarningList({ warnings, namesProjects }: { warnings: readonly Warning[]; namesProjects: boolean }) {
  const isCapped = ({ code }: Warning) => warnings.filter((other) => other.code === code).length === maxWarningsPerCode;
  return (
    <ul className="changes">
      {warnings.map(({ projectId, requestId, message }, position) => (
        <li key={position}>
          {namesProjects && <RequestProject projectId={projectId} />} <UserText>{message}</UserText>{' '}
          {requestId !== undefined && (
            // A new tab keeps the dialog and its input.
            <InlineLink to="/requests/$requestId" params={{ requestId }} target="_blank">
              View that change request
            </InlineLink>
          )}
        </li>
      ))}
      {warnings.some(isCapped) && <li>There may be more. Only {maxWarningsPerCode} of each kind are listed.</li>}
    </ul>
  );
}
