import type { ChangeRequestState } from '../../api/change-requests';

/** Display names of the change request states. */
export const stateNames: Readonly<Record<ChangeRequestState, string>> = {
  open: 'Open',
  approved: 'Ready or scheduled',
  published: 'Published',
  rejected: 'Rejected',
  failed: 'Failed',
  ended: 'Expired or replaced',
  withdrawn: 'Withdrawn',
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
