// Carries out a plan. Nothing is undone after a failure: every step leaves a state that the next run continues from.
// The configs come last and in one changeset, so that no service ever gets a part of its variables.
import { ApiError } from '../../api/api-error';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { type ChangesetItem, createChangeRequest, describeOpened } from '../change-requests/open-request';
import { findInferredSchema } from '../configs/inferred-schema';
import type { CreatedProject } from '../projects/show-copy';
import type { Context } from '../shared/command';
import { secretsPath } from '../shared/secrets';
import { inferCommonSchema } from './config-contents';
import { configKey } from './env-files';
import { secretPrefix, type Target } from './existing-setup';
import type { Plan } from './init-plan';
import { addToGitignore, createFile, formatAgentFile } from './local-files';

/** Each secret needs its own request. The server commits concurrent ones together. */
const maxConcurrentSecrets = 16;

/** Only a project that this run has created has `apiKey`, and only if the first response arrived. */
type KnownProject = Project & Pick<CreatedProject, 'apiKey'>;

export type Outcome = 'published' | 'awaits-approval';

export async function createProject({ api }: Context, name: string): Promise<KnownProject> {
  try {
    return await api.change<CreatedProject>('POST', '/v1/projects', { name });
  } catch (error) {
    if (!(error instanceof ApiError) || error.status !== 403) throw error;
    return abortCommand('failed', [
      `Nothing was changed: you have no role in a project ${name}, and may not create one. ${error.message}`,
      `Ask a system administrator to create it and make you its admin, or run: cg project create ${name} --like PROJECT`,
      'Then repeat this command.',
    ]);
  }
}

export async function createMissing(context: Context, plan: Plan, base: KnownProject): Promise<Outcome> {
  const { api, progress } = context;
  const { setup, baseContent, newConfigs } = plan;
  const projectIds = new Map<Target, string>();
  for (const target of setup.targets) {
    const project = target.project ?? (await createTarget(api, base, target));
    await writeLocalFiles(api, target, project);
    projectIds.set(target, project.id);
  }
  if (newConfigs.size === 0) return setup.awaitsApproval ? 'awaits-approval' : 'published';

  const schemaId = plan.schema?.id ?? (await createSchema(context, plan, base));
  const creation = { key: configKey, operation: 'create', schemaId } as const;
  const items: ChangesetItem[] = baseContent ? [{ ...creation, projectId: base.id, content: baseContent }] : [];
  // With its base version, a config is the same as one that was promoted and then given its overrides.
  const ancestry = setup.hasEnvironments && { baseVersion: setup.baseConfig?.version ?? 1 };
  for (const [target, projectId] of projectIds) {
    const values = newConfigs.get(target);
    if (!values) continue;
    const missingSecrets = [...values.secrets].filter(([name]) => !target.storedSecrets.includes(name));
    await progress.during(`Storing the secrets of ${target.label}`, () =>
      createSecrets(api, projectId, missingSecrets),
    );
    items.push({ ...creation, ...ancestry, projectId, content: values.content });
  }
  return createConfigs(context, items);
}

async function createTarget(api: Api, base: KnownProject, { file }: Target): Promise<KnownProject> {
  if (file.environment === undefined) return base;
  return api.change<CreatedProject>('POST', `/v1/projects/${base.id}/environments`, { name: file.environment });
}

async function writeLocalFiles(api: Api, target: Target, project: KnownProject): Promise<void> {
  const { keyFile, agentFile } = target;
  addToGitignore(keyFile);
  if (!target.apiKey) createFile(keyFile, `${project.apiKey ?? (await createNamedKey(api, project))}\n`, 0o600);
  if (!target.writtenOptions) createFile(agentFile, formatAgentFile(target.agentOptions));
}

/** The existing keys stay valid: a lost one looks the same as one whose file is on another machine. */
async function createNamedKey(api: Api, { id }: Project): Promise<string> {
  const path = `/v1/projects/${id}/api-keys`;
  const { items } = await api.get<ApiSchemas['ApiKeysDto']>(path);
  const takenNames = new Set(items.map(({ name }) => name));
  let name = 'agent';
  for (let number = 2; takenNames.has(name); number++) name = `agent-${number}`;
  const { apiKey } = await api.change<ApiSchemas['CreatedApiKeyDto']>('POST', path, { name });
  return apiKey ?? abortCommand('failed', `The response with the new API key ${name} was lost.`);
}

async function createSchema(context: Context, { contents }: Plan, base: Project): Promise<string> {
  const { name } = await findInferredSchema(context, base, configKey);
  const body = { name, projectId: base.id, content: inferCommonSchema(contents), note: `Inferred from ${configKey}` };
  return (await context.api.change<ApiSchemas['SchemaDto']>('POST', '/v1/schemas', body)).id;
}

async function createSecrets(api: Api, id: string, secrets: readonly (readonly [string, string])[]): Promise<void> {
  // Version 0 makes the server refuse a rotation.
  const create = ([name, value]: readonly [string, string]): Promise<unknown> =>
    api.change('PUT', `${secretsPath({ id })}/${secretPrefix}${name}`, { value, expectedVersion: 0 });
  for (let start = 0; start < secrets.length; start += maxConcurrentSecrets)
    await Promise.all(secrets.slice(start, start + maxConcurrentSecrets).map(create));
}

async function createConfigs(context: Context, items: readonly ChangesetItem[]): Promise<Outcome> {
  const { api, out, risks, profileFlags } = context;
  const changeset = { title: `Create ${configKey}`, items };
  try {
    await risks.send((query) => api.change<object>('POST', '/v1/changesets', changeset, query));
    return 'published';
  } catch (error) {
    if (!(error instanceof ApiError) || error.code !== 'approval-required') throw error;
    const request = await createChangeRequest(context, changeset, { publishOnApproval: true });
    out.message(describeOpened(request, profileFlags));
    return 'awaits-approval';
  }
}
