import type { Command } from 'commander';
import { Option } from 'commander';
import { aCommand, running, wholeNumber } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { findProject } from '../projects/find-project';

interface Protection {
  readonly approvals: number;
  readonly undoHours: number;
  readonly emergency: string;
}

interface Options {
  readonly approvals?: number;
  readonly undoHours?: number;
  readonly emergency?: string;
  readonly lift?: true;
}

const hours = (text: string): number => (text === '0' ? 0 : wholeNumber(text));

export const protectCommand = (): Command =>
  aCommand('protect', 'Require approval for every change to a project', [
    'cg protect shop/production',
    'cg protect shop/production --approvals 2 --emergency admin',
    'cg protect shop/production --lift',
  ])
    .argument('<project>', 'Project name, or PROJECT/ENVIRONMENT')
    .option('--approvals <n>', 'Number of approvals required, from 1 to 5. Authors do not count', wholeNumber)
    .option('--undo-hours <hours>', 'Hours during which the latest change can be undone without approval', hours)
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
      running(async ({ api, out }, given: string, { lift, ...wanted }: Options) => {
        const path = `/v1/projects/${(await findProject(api, given)).id}/protection`;
        const held = await api.get<Protection>(path);
        if (lift) {
          await api.change('DELETE', path);
          const again = `cg protect ${shellWord(given)} --approvals ${held.approvals || 1}`;
          return out.tell(`${given} is no longer protected. To protect it again, run: ${again}`);
        }
        const approvals = held.approvals || 1;
        const set = await api.change<Protection>('PUT', path, { ...held, approvals, ...wanted });
        out.object(set, describeProtection(given, set));
      }),
    );

function describeProtection(place: string, { approvals, undoHours, emergency }: Protection): string {
  const people = approvals === 1 ? '1 approval' : `${approvals} approvals`;
  const undo =
    undoHours === 0
      ? 'Undoing a change also requires approval.'
      : `The latest change can be undone without approval for ${undoHours} h.`;
  const urgent =
    emergency === 'nobody' ? 'Emergency changes are disabled.' : `Emergency changes require the ${emergency} role.`;
  return `Changes to ${place} require ${people}. ${undo} ${urgent}`;
}
