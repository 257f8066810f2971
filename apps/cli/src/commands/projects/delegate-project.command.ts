import type { Command } from 'commander';
import type { ApiSchemas } from '../../api/api-schemas';
import { findProject, type Project } from '../../api/find-project';
import { type Context, defineCommand, withContext } from '../shared/command';
import { allEnvironmentsOption, changeEach, environmentsBelow } from '../shared/sibling-environments';

type Delegation = ApiSchemas['DelegationDto'];

interface Options extends Partial<Delegation> {
  readonly allEnvironments?: true;
}

export const delegateCommand = (): Command =>
  defineCommand('delegate', 'Let editors create configs, or admins create projects like this one', [
    '# Show the settings',
    'cg project delegate shop --all-environments',
    'cg project delegate shop --editors-create-configs --all-environments',
    'cg project delegate shop/production --no-editors-create-configs',
    'cg project delegate shop --admins-copy-project',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--editors-create-configs', 'Let editors create configs, and request and approve creations')
    .option('--no-editors-create-configs', 'Let only admins create configs')
    .option('--admins-copy-project', "Let the project's admins create projects like it (system administrators only)")
    .option('--no-admins-copy-project', 'Let only system administrators create projects like it')
    .addOption(allEnvironmentsOption("Also set who creates configs in each of the project's environments"))
    .addHelpText('after', '\nOmitted settings keep their values. An environment inherits nothing from its project.')
    .action(withContext(delegate));

async function delegate(context: Context, projectName: string, options: Options): Promise<void> {
  const { api, out } = context;
  const { adminsCopyProject, editorsCreateConfigs, allEnvironments } = options;
  const project = await findProject(api, projectName);
  const environments = await environmentsBelow(context, project, { allEnvironments });
  const delegation = await setOrGet(context, project, { adminsCopyProject, editorsCreateConfigs });
  out.object(delegation, describeDelegation(project, projectName, delegation));
  if (allEnvironments)
    return changeEach(environments, async (environment) => {
      const label = `${project.name}/${environment.name}`;
      out.message(
        describeDelegation(environment, label, await setOrGet(context, environment, { editorsCreateConfigs })),
      );
    });
  if (editorsCreateConfigs !== undefined && environments.length > 0)
    out.message('Its environments keep their own settings. To change them too, add --all-environments.');
}

function setOrGet({ api }: Context, { id }: Project, settings: Partial<Delegation>): Promise<Delegation> {
  const path = `/v1/projects/${id}/delegation`;
  const hasSetting = settings.adminsCopyProject !== undefined || settings.editorsCreateConfigs !== undefined;
  return hasSetting ? api.change('PUT', path, settings) : api.get(path);
}

function describeDelegation({ parentId }: Project, label: string, delegation: Delegation): string {
  const creators = delegation.editorsCreateConfigs ? 'Editors' : 'Only admins';
  const creation = `${creators} can create configs in ${label}.`;
  if (parentId !== null) return creation;
  const copiers = delegation.adminsCopyProject ? 'Its admins' : 'Only system administrators';
  return `${creation} ${copiers} can create projects like it.`;
}
