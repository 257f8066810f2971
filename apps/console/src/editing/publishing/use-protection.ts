import { useQuery } from '@tanstack/react-query';
import { projectProtectionQuery } from '../../api/change-requests';
import { safeguardsQuery } from '../../api/rollouts';

/** The approvals and safeguards that apply to a change in this project, and whether the user may make an emergency change. */
export function useProtection(projectId: string) {
  const { data: settings, isError } = useQuery(projectProtectionQuery(projectId));
  const { data: safeguards, isError: areSafeguardsUnknown } = useQuery(safeguardsQuery(projectId));
  return {
    /** If loading failed, let the user proceed: the node enforces protection anyway. */
    isLoaded: settings !== undefined || isError,
    approvals: settings?.approvals ?? 0,
    protectsSecrets: settings?.secrets === true,
    safeguards,
    canMakeEmergency: safeguards?.canMakeEmergency ?? areSafeguardsUnknown,
  };
}
