// Reports what outlives a user's access. Nothing is revoked here, because services may depend on it.
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { quoteForShell } from '../../terminal/shell-quoting';
import { formatTable } from '../../terminal/table';

export type Leftovers = ApiSchemas['LeftoversDto'];

const section = (heading: string, rows: readonly (readonly string[])[]): readonly string[] =>
  rows.length === 0 ? [] : [heading, ...formatTable(rows).map((line) => `  ${line}`)];

const deletedProjectAdvice = 'works again if this deleted project is restored';

function adviseOnKey({ project, name, expiresAt, isProjectDeleted }: Leftovers['apiKeys'][number]): string {
  if (expiresAt !== null) return `replaced, and valid until ${expiresAt}`;
  if (isProjectDeleted) return deletedProjectAdvice;
  if (name === 'default') return `cg project new-key ${quoteForShell(project)} --grace 24h`;
  return `cg api-key revoke ${quoteForShell(name)} -p ${quoteForShell(project)}`;
}

export function describeLeftovers(email: string, leftovers: Leftovers | undefined): readonly string[] {
  if (!leftovers) return [];
  const { apiKeys, webhooks, approverLists } = leftovers;
  return [
    ...section(
      `These API keys, which ${email} created, keep reading configs and secrets. Replace them:`,
      apiKeys.map((key) => [key.project, `${key.name} …${key.hint}`, adviseOnKey(key)]),
    ),
    ...section(
      `These webhooks, which ${email} created, keep sending events. Check their receivers:`,
      webhooks.map(({ project, host, id, isProjectDeleted }) => [
        project,
        host,
        isProjectDeleted ? deletedProjectAdvice : `cg webhook delete ${id} -p ${quoteForShell(project)}`,
      ]),
    ),
    ...section(
      `Without ${email}, these projects have too few approvers. A system administrator can list others with cg protect --approvers:`,
      approverLists.map(({ project, approvals, remaining }) => [
        project,
        `needs ${formatCount(approvals, 'approval')}, with ${remaining === 0 ? 'nobody' : remaining} left`,
      ]),
    ),
  ];
}
