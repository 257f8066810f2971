import type { GroupsProblem } from './account.entity';

const explanations: Readonly<Record<GroupsProblem, string>> = {
  'too-many':
    'You are in more groups than the identity provider lists. An administrator can have it send only the groups ' +
    'that are assigned to this application.',
  'not-sent':
    'The identity provider did not send your groups when your account was last checked. Sign in again, and ask an ' +
    'administrator to add the groups claim to its userinfo response.',
  unavailable: 'The identity provider fails to return your groups. They count again once it recovers.',
};

/** Tells a user why the roles of their SSO groups are missing. */
export const describeGroupsProblem = (problem: GroupsProblem): string =>
  `Your SSO groups cannot be read, so they give you no access. ${explanations[problem]}`;
