import type { Permission } from '../consensus/command';

/** An `auditor`, or an administrator of the project that the request filters by. Registered by the roles feature. */
export const auditReader: Permission = { rule: 'audit-reader' };

/** A system administrator who is logged in or uses an audit token. Registered by the roles feature. */
export const auditor: Permission = { rule: 'auditor' };
