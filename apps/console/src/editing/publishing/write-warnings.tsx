import { capWarnings, maxWarningsPerCode, type Warning } from '@config-guardian/values';
import { Alert, Button } from '@mantine/core';
import { isRisk } from '../../api/dry-run';
import { Icon } from '../../ui/icons';
import { InlineLink } from '../../ui/links';
import { notifyWarning } from '../../ui/notices';
import { ServerMessage } from '../../ui/server-message';
import { UserText } from '../../ui/user-text';
import { useFindRemedy } from './remedies';
import { RequestProject } from './request-project';

interface WriteWarningsProps {
  readonly warnings: readonly Warning[] | undefined;
  /** The projects that the change writes. A message names no project, so it gets a label if there are several. */
  readonly projectIds?: readonly string[];
  /** Called when the user chooses the remedy of a warning. */
  readonly onRemedy?: (() => void) | undefined;
}

/** Shows the server's warnings about a write, whatever their codes are. */
export function WriteWarnings({ warnings = [], projectIds = [], onRemedy }: WriteWarningsProps) {
  const listed = capWarnings(warnings);
  const risks = listed.filter(isRisk);
  const hints = listed.filter((warning) => !isRisk(warning));
  const namesProjects = new Set([...projectIds, ...listed.map(({ projectId }) => projectId)]).size > 1;
  return (
    <>
      {risks.length > 0 && (
        <Alert color="orange" icon={<Icon name="alert" />} role="status" title="This change is risky" data-risks>
          <WarningList warnings={risks} namesProjects={namesProjects} onRemedy={onRemedy} />
        </Alert>
      )}
      {hints.length > 0 && (
        <Alert color="gray" py="xs" role="status" title={hints.length === 1 ? 'Hint' : 'Hints'}>
          <WarningList warnings={hints} namesProjects={namesProjects} onRemedy={onRemedy} />
        </Alert>
      )}
    </>
  );
}

/** Reports the risks of a recovery, which does not wait for the user to read them. */
export function notifyRisks(warnings: readonly Warning[]): void {
  const risks = warnings.filter(isRisk);
  if (risks.length > 0) notifyWarning(<WriteWarnings warnings={risks} />);
}

interface WarningListProps extends Pick<WriteWarningsProps, 'onRemedy'> {
  readonly warnings: readonly Warning[];
  readonly namesProjects: boolean;
}

function WarningList({ warnings, namesProjects, onRemedy }: WarningListProps) {
  const isCapped = ({ code }: Warning) => warnings.filter((other) => other.code === code).length === maxWarningsPerCode;
  return (
    <ul className="changes">
      {warnings.map((warning, position) => (
        <li key={position}>
          {namesProjects && <RequestProject projectId={warning.projectId} />}{' '}
          <UserText>
            <ServerMessage text={warning.message} />
          </UserText>{' '}
          {warning.requestId !== undefined && (
            // A new tab keeps the dialog and its input.
            <InlineLink to="/requests/$requestId" params={{ requestId: warning.requestId }} target="_blank">
              View that change request
            </InlineLink>
          )}
          <RemedyButton warning={warning} onRemedy={onRemedy} />
        </li>
      ))}
      {warnings.some(isCapped) && <li>There may be more. Only {maxWarningsPerCode} of each kind are listed.</li>}
    </ul>
  );
}

function RemedyButton({ warning, onRemedy }: { readonly warning: Warning } & Pick<WriteWarningsProps, 'onRemedy'>) {
  const findRemedy = useFindRemedy();
  const remedy = findRemedy(warning);
  if (!remedy) return null;
  const choose = (): void => {
    onRemedy?.();
    remedy.run();
  };
  return (
    <Button size="compact-xs" onClick={choose}>
      {remedy.label}
    </Button>
  );
}
