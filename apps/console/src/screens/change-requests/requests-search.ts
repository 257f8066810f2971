import type { ChangeRequestState } from '../../api/change-requests';

/** Display names of the change request states. */
export const stateNames: Readonly<Record<ChangeRequestState, string>> = {
  open: 'awaiting approval',
  approved: 'approved',
  rejected: 'rejected',
  failed: 'failed',
  published: 'published',
  ended: 'expired',
  withdrawn: 'withdrawn',
};

/** The URL search parameters of the change request list. */
export interface RequestsSearch {
  readonly state?: ChangeRequestState;
}

export const readRequestsSearch = ({ state }: Record<string, unknown>): RequestsSearch =>
  typeof state === 'string' && Object.hasOwn(stateNames, state) ? { state: state as ChangeRequestState } : {};

/** The URL search parameters of a change request. */
export interface RequestSearch {
  readonly edit?: true;
}

export const readRequestSearch = ({ edit }: Record<string, unknown>): RequestSearch => (edit ? { edit: true } : {});
