import { countInstances, findSecretReferences } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { shortId } from '../change-requests/change-request';
import { findRequest } from '../change-requests/find-request';
import { describeTiming, listPendingIfPossible, nameRequest } from '../change-requests/remaining-requests';
import type { Context } from '../shared/command';
import { quoteForShell } from '../../terminal/shell-quoting';
import { requireConfig } from '../shared/stored-config';
import { describeInstances } from '../deletions/deletion-preview';
import type { Project } from '../../api/find-project';
import { formatReferencePath, listSecrets, type Secret } from '../shared/secrets';
import { fetchSecretReaders } from './secret-readers';

const maxListed = 10;

/** Neither a rollout nor `cg wait` can see which password a connection pool uses. */
export const reconnectHint =
  'Before you revoke the replaced value, check that your services have reconnected with the current one. ' +
  'Open connections keep working even if it is wrong.';

const formatKeys = (keys: readonly string[]): string =>
  keys.slice(0, maxListed).join(', ') + (keys.length > maxListed ? ` and ${keys.length - maxListed} more` : '');

type SecretContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;

/** Warns that a rotation bypasses the project's approvals or required stages, and names the alternative. */
export async function suggestStaging(
  { api, out, targetFlags }: SecretContext,
  project: Project,
  name: string,
): Promise<void> {
  // A hint must not prevent a rotation.
  const [protection, safeguards] = await Promise.all([
    api.get<ApiSchemas['ProtectionDto']>(`/v1/projects/${project.id}/protection`).catch(() => undefined),
    api.get<ApiSchemas['SafeguardsDto']>(`/v1/projects/${project.id}/safeguards`).catch(() => undefined),
  ]);
  if (protection?.secrets) return;
  if (!protection?.approvals && !safeguards?.stages) return;
  const secrets = await listSecrets(api, project).catch(() => []);
  if (!secrets.some((secret) => secret.name === name && secret.usedBy.length > 0)) return;
  out.message(
    'This rotation skips approvals and stages. To use them, run: ' +
      `cg secret set ${quoteForShell(name)} ${safeguards?.stages ? '--stages' : '--request'}${targetFlags}`,
  );
}

export const describePendingRotations = ({ name, pendingRotations = [] }: Secret): readonly string[] =>
  pendingRotations.map(
    ({ requestId, state }) => `${name} has a ${state} rotation: change request ${shortId({ id: requestId })}.`,
  );

export async function warnAboutPendingRotations(
  { api, out }: SecretContext,
  project: Project,
  name: string,
): Promise<void> {
  // A warning must not prevent a rotation.
  const secrets = await listSecrets(api, project).catch(() => []);
  for (const line of secrets.filter((secret) => secret.name === name).flatMap(describePendingRotations))
    out.message(`Warning: ${line} A new change request by its author withdraws it, and a new value outdates it.`);
}

/** Reports which configs and instances get the new value, or how to reference the secret if no config uses it. */
export async function reportSecretUsage(
  { api, out, targetFlags }: SecretContext,
  project: Project,
  secret: Secret,
): Promise<void> {
  const { name, usedBy } = secret;
  const [first] = usedBy;
  if (first === undefined) {
    if (secret.namedBy.length === 0)
      out.message(
        `No config references it yet. To use it, run: cg set 'KEY#/PATH' --secret ${quoteForShell(name)}${targetFlags}`,
      );
    return;
  }
  out.message(
    'Published a new version of ' +
      `${usedBy.length === 1 ? 'the config that references' : 'the configs that reference'} it: ${formatKeys(usedBy)}.`,
  );
  const { items } = await fetchSecretReaders(api, project.id, usedBy).catch(() => ({ items: [] }));
  const runningCount = countInstances(items.filter(({ lost }) => !lost));
  // An instance may watch only some of the configs, so waiting for one of them is not enough.
  const command = usedBy.length === 1 ? `run: cg wait ${first}` : 'run for each of these configs: cg wait KEY';
  if (runningCount === 0) return;
  out.message(
    `In use by ${describeInstances(runningCount)}. To wait until all have the new value, ${command}${targetFlags}`,
  );
  out.message(reconnectHint);
}

/** Warns about configs whose reference to the secret is not resolved, and shows how to republish them. */
export async function warnAboutUnresolvedReferences(
  { api, out, targetFlags }: SecretContext,
  project: Project,
  secret: Secret,
): Promise<void> {
  const { name, namedBy } = secret;
  for (const key of namedBy.slice(0, maxListed)) {
    const { content } = await requireConfig(api, project, key);
    const reference = [...findSecretReferences(content)].find((site) => site.name === name && !site.isInTemplate);
    if (!reference) continue;
    const path = quoteForShell(formatReferencePath({ key, ...reference }));
    out.message(
      `${key} references ${name} but predates this project's first secret, so services get the unresolved ` +
        `reference. To republish it, run: cg set ${path} --secret ${quoteForShell(name)}${targetFlags}`,
    );
  }
  if (namedBy.length > maxListed) out.message(`The same applies to ${namedBy.length - maxListed} more configs.`);
}

/** Returns a warning for each unpublished change request that references the secret. */
export async function describePendingUses(context: SecretContext, project: Project, name: string): Promise<string[]> {
  const warnings: string[] = [];
  for (const request of await listPendingIfPossible(context, project.id)) {
    if (request.isLive || request.state === 'published') continue;
    const { items } = await findRequest(context.api, request.id);
    const keys = items
      .filter(({ projectId }) => projectId === project.id)
      .filter(({ content, isPlainData }) =>
        [...findSecretReferences(content)].some((site) => site.name === name && !(site.isInTemplate && isPlainData)),
      )
      .map(({ key }) => key);
    if (keys.length > 0)
      warnings.push(
        `Warning: change request ${nameRequest(request)} is ${describeTiming(request)}, and needs it for ${formatKeys(keys)}.`,
      );
  }
  return warnings;
}
