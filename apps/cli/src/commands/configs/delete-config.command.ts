import type { Command } from 'commander';
import { defineCommand, withContext } from '../shared/command';
import { confirmDeletion } from '../deletions/deletion-preview';
import { qualifiedName } from '../../api/find-project';
import { type ChangeOptions, opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import { warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { applyOneOrOpenRequest } from '../change-requests/open-request';
import { requireKey } from '../../api/config-path';
import { configUrlPath, requireConfig } from '../shared/stored-config';
import { previewWrite } from '../change-requests/write-preview';

export const deleteCommand = (): Command =>
  withChangeOptions(
    defineCommand('delete', 'Delete a config. Its history is kept, so you can restore it', [
      '# See which instances use the config',
      'cg delete legacy-banner',
      'cg delete legacy-banner --yes --note "No longer used"',
      '# Delete it although running instances follow it',
      'cg delete legacy-banner --yes --accept deletes-followed-config',
    ]),
    { canRollOut: false },
  )
    .argument('<key>', 'Config key')
    .option('--yes', 'Confirm the deletion')
    .action(
      withContext(async (context, key: string, options: ChangeOptions) => {
        const { api, out, currentProject, targetFlags } = context;
        const { note, emergency, confirm } = options;
        const project = await currentProject();
        const projectLabel = await qualifiedName(api, project);
        const { version } = await requireConfig(api, project, requireKey(key));
        const path = configUrlPath(project, key);
        // A change request needs no --yes, because a reviewer confirms it.
        const yes = options.yes ?? (opensChangeRequest(options) || undefined);
        const item = { projectId: project.id, key, operation: 'delete', expectedVersion: version } as const;
        if (!yes) {
          const preview = await previewWrite(context, { items: [item] }, options);
          warnAboutAffectedRequests(context, preview.items);
          await context.risks.report(preview.warnings);
        }
        await confirmDeletion(api, {
          path,
          description: `${key} (version ${version}) from ${projectLabel}`,
          kind: 'config',
          yes,
        });
        const deleted = await applyOneOrOpenRequest(
          context,
          options,
          { title: `Delete ${key}`, note, item },
          async (query) => {
            const intent = { expectedVersion: version, note, emergency, confirm };
            await api.change('DELETE', path, undefined, { ...intent, ...query });
            return item;
          },
        );
        if (!deleted) return;
        out.message(`Deleted ${key} from ${projectLabel}. To restore it, run: cg restore ${key}${targetFlags}`);
      }),
    );
