interface Approvals {
  readonly approvals: readonly unknown[];
  readonly approvalsNeeded: number;
  readonly approvalProgress?: { readonly approvedProjects: number; readonly projects: number } | undefined;
}

/** For example, `1 of 2`, or `15 of 25 projects` if several projects require approvals. */
export const formatApprovals = ({ approvals, approvalsNeeded, approvalProgress: progress }: Approvals): string =>
  progress
    ? `${progress.approvedProjects} of ${progress.projects} projects`
    : `${approvals.length} of ${approvalsNeeded}`;
