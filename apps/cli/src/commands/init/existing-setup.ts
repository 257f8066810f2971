// Reads what exists already, on the server and in the working directory, and refuses what `cg init` could not finish.
import { findNameProblem, type JsonObject } from '@config-guardian/values';
import { readOptionsFile } from '../../agent/settings/settings-file';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { listVisibleProjects, type Project } from '../../api/find-project';
import { abortCommand } from '../../terminal/command-error';
import { hasActiveRequests } from '../change-requests/affected-requests';
import { isAdminOf } from '../projects/show-copy';
import type { Context } from '../shared/command';
import { listSecrets } from '../shared/secrets';
import { listAllEnvironments } from '../shared/sibling-environments';
import { describeDeletion, findConfig, type StoredConfig } from '../shared/stored-config';
import { configKey, type EnvFile } from './env-files';
import { agentOptionsFor, hasContent, type LocalPaths, localPathsOf, readKeyFile } from './local-files';

/** Secrets are named as `cg set env --secrets` names them. */
export const secretPrefix = `${configKey}.`;

/** The environment that a file is for, or the project if it has no environments. Undefined fields do not exist yet. */
export interface Target extends LocalPaths {
  /** `shop/production`, or `shop`. */
  readonly label: string;
  readonly file: EnvFile;
  readonly agentOptions: JsonObject;
  readonly project: Project | undefined;
  readonly config: StoredConfig | undefined;
  /** The variables that it has a secret for. */
  readonly storedSecrets: readonly string[];
  readonly apiKey: string | undefined;
  readonly writtenOptions: ReturnType<typeof readOptionsFile> | undefined;
}

export interface Setup {
  readonly name: string;
  readonly hasEnvironments: boolean;
  readonly base: Project | undefined;
  readonly baseConfig: StoredConfig | undefined;
  readonly targets: readonly Target[];
  /** The variables that any environment has a secret for, even one whose file was not given. */
  readonly storedSecrets: readonly string[];
  /** Whether the project has configs, but not the one that shows an earlier run. */
  readonly isUsedOtherwise: boolean;
  /** Whether a change request will create a missing config. */
  readonly awaitsApproval: boolean;
}

export async function findSetup(context: Context, name: string, files: readonly EnvFile[]): Promise<Setup> {
  const { api } = context;
  const projects = await listVisibleProjects(api);
  const base = projects.find((project) => project.parentId === null && project.name === name);
  const hasEnvironments = files.some(({ environment }) => environment !== undefined);
  if (base?.hasEnvironments && !hasEnvironments)
    abortCommand('failed', `${name} has environments. Specify the one for this file, as in production=.env`);
  if (base) await requireAdmin(api, base, name);
  const baseConfig = base && (await findConfig(api, base, configKey));
  // The environments would be based on a version from before the deletion.
  const deletion = base && !baseConfig && hasEnvironments && (await describeDeletion(api, base, configKey));
  if (deletion) abortCommand('failed', `${name} has no config "${configKey}". ${deletion}`);

  const secretsByProjectId = new Map<string | undefined, readonly string[]>();
  for (const project of projects.filter(({ id, parentId }) => id === base?.id || parentId === base?.id))
    secretsByProjectId.set(project.id, await listSecretVariables(api, project));
  const environments = base ? await listAllEnvironments(context, base) : [];
  const targets: Target[] = [];
  for (const file of files) {
    const project = hasEnvironments ? environments.find((each) => each.name === file.environment) : base;
    targets.push(await findTarget(api, name, file, project, secretsByProjectId.get(project?.id) ?? []));
  }
  const emptyProjects = [{ project: base, config: baseConfig }, ...targets].flatMap(({ project, config }) =>
    project && !config ? [project] : [],
  );
  const requests = emptyProjects.map(({ id }) => hasActiveRequests(context, { projectId: id, key: configKey }));
  return {
    name,
    hasEnvironments,
    base,
    baseConfig,
    targets,
    storedSecrets: [...secretsByProjectId.values()].flat(),
    awaitsApproval: (await Promise.all(requests)).includes(true),
    isUsedOtherwise: base !== undefined && !baseConfig && (await hasConfigs(api, base)),
  };
}

async function findTarget(
  api: Api,
  name: string,
  file: EnvFile,
  project: Project | undefined,
  storedSecrets: readonly string[],
): Promise<Target> {
  const label = file.environment === undefined ? name : `${name}/${file.environment}`;
  // The server would reject the name only after the project and other environments have been created.
  const nameProblem = !project && file.environment && findNameProblem({ name: file.environment, isEnvironment: true });
  if (nameProblem)
    abortCommand(
      'failed',
      `The environment of ${file.path} ${nameProblem}. Leave it out, or specify another, as in development=${file.path}`,
    );
  const paths = localPathsOf(name, file);
  if (project?.parentId) await requireAdmin(api, project, label);
  const apiKey = readKeyFile(paths.keyFile);
  if (apiKey !== undefined && !(project && (await isKeyOf(api, project, apiKey))))
    abortCommand('failed', `${paths.keyFile} exists, but holds no current API key of ${label}. Move it away first.`);
  return {
    ...paths,
    label,
    file,
    agentOptions: agentOptionsFor(name, file, api.server),
    project,
    config: project && (await findConfig(api, project, configKey)),
    storedSecrets,
    apiKey,
    writtenOptions: hasContent(paths.agentFile) ? readOptionsFile(paths.agentFile) : undefined,
  };
}

async function requireAdmin(api: Api, project: Project, label: string): Promise<void> {
  if (await isAdminOf(api, project.id)) return;
  abortCommand(
    'failed',
    `${label} already exists, and you are not its admin. Ask for that role, or choose another name.`,
  );
}

/** Compares only the hints, so that the key of another server is never sent to this one. */
async function isKeyOf(api: Api, { id }: Project, apiKey: string): Promise<boolean> {
  const { items } = await api.get<ApiSchemas['ApiKeysDto']>(`/v1/projects/${id}/api-keys`);
  return items.some(({ hint }) => apiKey.endsWith(hint));
}

const listSecretVariables = async (api: Api, project: Project): Promise<readonly string[]> =>
  (await listSecrets(api, project)).flatMap(({ name }) =>
    name.startsWith(secretPrefix) ? [name.slice(secretPrefix.length)] : [],
  );

const hasConfigs = async (api: Api, { id }: Project): Promise<boolean> =>
  (await api.list(`/v1/projects/${id}/configs`, { limit: 1 }, 1)).length > 0;
