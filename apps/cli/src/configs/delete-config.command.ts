import type { Command } from 'commander';
import { aCommand, running } from '../command-line/command';
import { requireYes } from '../deletions/deletion-preview';
import { describePlace } from '../projects/find-project';
import type { Agreement } from '../requests/agreement-options';
import { isForLater, takesAgreement } from '../requests/agreement-options';
import { changeOneOrRequest } from '../requests/leave-request';
import { requireKey } from './config-place';
import { pathOf, requireConfig } from './stored-config';

interface Options extends Agreement {
  readonly yes?: true;
}

export const deleteCommand = (): Command =>
  takesAgreement(
    aCommand('delete', 'Delete a config. Its history is kept, and cg rollback restores it', [
      '# See which instances use the config',
      'cg delete legacy-banner',
      'cg delete legacy-banner --yes --note "No longer used"',
    ]),
  )
    .argument('<key>', 'Config key')
    .option('--yes', 'Confirm the deletion')
    .action(
      running(async (context, key: string, options: Options) => {
        const { api, out, chosenProject, target } = context;
        const { note, emergency } = options;
        const project = await chosenProject();
        const place = await describePlace(api, project);
        const { version } = await requireConfig(api, project, requireKey(key));
        const path = pathOf(project, key);
        // A change request needs no --yes, because a reviewer confirms it.
        const yes = options.yes ?? (isForLater(options) || undefined);
        await requireYes(api, { path, what: `${key} (version ${version}) from ${place}`, kind: 'config', yes });
        const item = () => ({ projectId: project.id, key, operation: 'delete', expectedVersion: version }) as const;
        const isDone = await changeOneOrRequest(context, options, { title: `Delete ${key}`, note, item }, async () => {
          await api.change('DELETE', path, undefined, { expectedVersion: version, note, emergency });
          return true;
        });
        if (!isDone) return;
        out.tell(`Deleted ${key} from ${place}. To restore it, run: cg rollback ${key}${target}`);
      }),
    );
