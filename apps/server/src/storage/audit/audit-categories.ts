/** The command types of each category, or their prefixes. The names are also in the console's URLs. */
export const auditCategories = {
  config: ['config'],
  changeset: ['changeset'],
  request: ['request', 'comment'],
  rollout: ['rollout'],
  secret: ['secret'],
  schema: ['schema'],
  share: ['share', 'link'],
  project: ['project', 'retention'],
  environment: ['environment'],
  protection: ['protection', 'safeguards'],
  'api-key': ['api-key'],
  role: ['role', 'group-role'],
  'team-role': ['team-role'],
  delegation: ['delegation'],
  webhook: ['webhook'],
  user: ['user', 'account'],
  team: ['team'],
  session: ['session', 'login-grant', 'account.sign-in'],
  token: ['token'],
  cluster: ['cluster', 'member', 'leadership'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type AuditCategory = keyof typeof auditCategories;
