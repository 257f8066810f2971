// Only the server knows the last good values, so all advice on how to return to them comes from its proposal.
import type { ApiSchemas } from '../../api/api-schemas';
import type { Project } from '../../api/find-project';
import { quoteForShell } from '../../terminal/shell-quoting';
import type { Context } from '../shared/command';
import { type LinkedConfig, ownerOf } from '../shared/linked-configs';

type Restoration = ApiSchemas['RestorationDto'];

/** Advice is optional, so a failed lookup must not fail the command. A server of release 0.9.0 rejects it. */
export const previewLastGood = ({ api }: Pick<Context, 'api'>, { id }: Project): Promise<Partial<Restoration>> =>
  api.check<Restoration>(`/v1/projects/${id}/restorations`, { lastGood: true }).catch(() => ({}));

/** Returns the commands that take the project's worse apps back to their last good values. There may be none. */
export async function findWaysBack(context: Context, project: Project): Promise<readonly string[]> {
  const { targetFlags, profileFlags } = context;
  const { items = [], secretDetails = [], linkedConfigs = [] } = await previewLastGood(context, project);
  return [
    ...(items.length > 0 ? [`To restore the last good values, run: cg restore --last-good${targetFlags}`] : []),
    ...secretDetails.map((secret) => adviseOnSecret(secret, targetFlags)),
    ...linkedConfigs.flatMap((copy) => adviseOnCopy(copy, profileFlags)),
  ];
}

export function adviseOnSecret({ name, lastGoodValue }: ApiSchemas['ChangedSecretDto'], targetFlags: string): string {
  const target = `${quoteForShell(name)}${targetFlags}`;
  const setAdvice = `If its current value is wrong, run: cg secret set ${target}`;
  switch (lastGoodValue) {
    case 'previous':
      return `The secret ${name} was rotated. To return to its last good value, run: cg secret undo ${target}`;
    case 'older':
      return `The previous value of the secret ${name} is not known to be good, so do not undo the rotation. ${setAdvice}`;
    case 'not-kept':
      return `The secret ${name} has changed, and its last good value was not kept. ${setAdvice}`;
  }
}

export function adviseOnCopy({ key, source }: LinkedConfig, profileFlags: string): readonly string[] {
  if (source.projectName === null) return [];
  const owner = ownerOf(source);
  const command = `cg restore --last-good -p ${quoteForShell(owner)}${profileFlags}`;
  return [`If ${key} was changed in ${owner}, ask one of its editors to run: ${command}`];
}
