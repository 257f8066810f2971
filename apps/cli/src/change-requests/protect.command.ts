import type { Command } from 'commander';
import { Option } from 'commander';
import type { ApiSchemas } from '../api/api-schemas';
import { defineCommand, withContext, parsePositiveInteger } from '../command-line/command';
import { quoteForShell } from '../command-line/shell-quoting';
import { findProject } from '../projects/find-project';

type Protection = ApiSchemas['ProtectionDto'];

interface Options {
  readonly approvals?: number;
  readonly undoHours?: number;
  readonly emergency?: string;
  readonly lift?: true;
}

const parseHours = (text: string): number => (text === '0' ? 0 : parsePositiveInteger(text));

export const protectCommand = (): Command =>
  defineCommand('protect', 'Require approval for every change to a project', [
    'cg protect shop/production',
    'cg protect shop/production --approvals 2 --emergency admin',
    'cg protect shop/production --lift',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--approvals <n>', 'Number of approvals required, from 1 to 5. Authors do not count', parsePositiveInteger)
    .option('--undo-hours <hours>', 'Hours during which the latest change can be undone without approval', parseHours)
    .addOption(
      new Option('--emergency <role>', 'Minimum role that may make emergency changes').choices([
        'admin',
        'editor',
        'nobody',
      ]),
    )
    .addOption(new Option('--lift', 'Remove the protection').conflicts(['approvals', 'undoHours', 'emergency']))
    .addHelpText(
      'after',
      '\nOmitted settings keep their values. Only system administrators can remove or weaken protection.',
    )
    .action(
      withContext(async ({ api, out }, projectName: string, { lift, ...requested }: Options) => {
        const path = `/v1/projects/${(await findProject(api, projectName)).id}/protection`;
        const current = await api.get<Protection>(path);
        if (lift) {
          await api.change('DELETE', path);
          const protectAgain = `cg protect ${quoteForShell(projectName)} --approvals ${current.approvals || 1}`;
          return out.message(`${projectName} is no longer protected. To protect it again, run: ${protectAgain}`);
        }
        const approvals = current.approvals || 1;
        const updated = await api.change<Protection>('PUT', path, { ...current, approvals, ...requested });
        out.object(updated, describeProtection(projectName, updated));
      }),
    );

function describeProtection(projectLabel: string, { approvals, undoHours, emergency }: Protection): string {
  const required = approvals === 1 ? '1 approval' : `${approvals} approvals`;
  const undo =
    undoHours === 0
      ? 'Undoing a change also requires approval.'
      : `The latest change can be undone without approval for ${undoHours} h.`;
  const emergencyRule =
    emergency === 'nobody' ? 'Emergency changes are disabled.' : `Emergency changes require the ${emergency} role.`;
  return `Changes to ${projectLabel} require ${required}. ${undo} ${emergencyRule}`;
}
