// The errors of the server's write policy. They reject a valid change because of how or when it is made.

interface InputError {
  readonly keyword?: string | undefined;
}

/** A dry run reports missing approval as an error on each item, alongside the real errors. */
export const isApprovalError = ({ keyword }: InputError): boolean => keyword === 'approval-required';

/** On an item of a change request, these errors mean that it cannot be published as it is. */
export const isSafeguardError = ({ keyword }: InputError): boolean =>
  keyword === 'stages-required' || keyword === 'suspicious-change';

/** Approval, stages, a confirmation or the end of a rollout resolves such an error without an edit of the change. */
export const isPolicyError = (error: InputError): boolean =>
  isApprovalError(error) || isSafeguardError(error) || error.keyword === 'rollout-running';
