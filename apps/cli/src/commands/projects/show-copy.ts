import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatTable } from '../../terminal/table';
import type { Context } from '../shared/command';
import { showOnce } from '../shared/new-secret';

export type CreatedProject = ApiSchemas['CreatedProjectDto'];

interface CopyLabels {
  /** `checkout`, or `checkout/production` for an environment. */
  readonly label: string;
  readonly sourceLabel: string;
}

const leftOutNames: Readonly<Record<string, string>> = {
  'api-keys': 'named API keys',
  checks: 'Prometheus checks',
  retention: 'retention policies',
};

/** Prints the API keys of a project or environment that was created like another, and what it did not get. */
export async function showCopy(
  context: Pick<Context, 'api' | 'out'>,
  copy: CreatedProject,
  { label, sourceLabel }: CopyLabels,
): Promise<void> {
  const { environments = [], leftOut = [] } = copy;
  const targets = [
    { label, apiKey: copy.apiKey },
    ...environments.map(({ name, apiKey }) => ({ label: `${label}/${name}`, apiKey })),
  ];
  const keyRows = targets.flatMap((target) => (target.apiKey === undefined ? [] : [[target.label, target.apiKey]]));
  await showKeys(context, copy, label, keyRows);

  const lines = [`Created ${label} like ${sourceLabel}.`];
  const names = environments.map(({ name, isProtected }) => (isProtected ? `${name} (protected)` : name));
  if (names.length > 0) lines.push(`Environments: ${names.join(', ')}.`);
  if (leftOut.length > 0) lines.push(`Not copied: ${leftOut.map((kind) => leftOutNames[kind] ?? kind).join(', ')}.`);
  const keyless = targets.filter(({ apiKey }) => apiKey === undefined).map((target) => target.label);
  if (keyless.length > 0)
    lines.push(`You get no API key for ${keyless.join(', ')}. An admin there creates one with cg project new-key.`);
  context.out.message(lines);
}

async function showKeys(
  { api, out }: Pick<Context, 'api' | 'out'>,
  copy: CreatedProject,
  label: string,
  keyRows: readonly (readonly string[])[],
): Promise<void> {
  // An admin gets no key only if the first response was lost, which `showOnce` reports.
  if (keyRows.length === 0 && !(await isAdminOf(api, copy.id))) return out.object(copy, '');
  const isEnvironment = copy.parentId !== null;
  const table = keyRows.length > 0 ? formatTable(keyRows) : undefined;
  await showOnce(out, copy, {
    secret: isEnvironment ? copy.apiKey : table,
    name: `the API key of ${label}`,
    recoveryHint: `To generate another one, run: cg project new-key ${copy.id}${isEnvironment ? '' : ', and the same for each environment'}`,
  });
}

export async function isAdminOf(api: Api, projectId: string): Promise<boolean> {
  try {
    const path = `/v1/projects/${projectId}/permissions`;
    const { isAdmin, role } = await api.get<ApiSchemas['ProjectPermissionsDto']>(path);
    return isAdmin || role === 'admin';
  } catch (error) {
    if (error instanceof ApiError && error.code === 'project-not-found') return false;
    throw error;
  }
}
