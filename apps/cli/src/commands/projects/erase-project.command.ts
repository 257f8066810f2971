import type { Command } from 'commander';
import { type Api, isId } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { defineCommand, withContext } from '../shared/command';
import type { Output } from '../shared/output';

type DeletedProject = ApiSchemas['DeletedProjectDto'];

const path = '/v1/deleted-projects';

export const eraseProjectCommand = (): Command =>
  defineCommand('erase', 'Permanently erase the history of a project that was deleted over a day ago', [
    '# List the deleted projects that still have a history',
    'cg project erase',
    'cg project erase a63db2fc-a0cd-45d7-83c0-4a13991cab88 --yes',
  ])
    .argument('[id]', 'ID of the deleted project or environment. A project includes its environments')
    .option('--yes', 'Confirm the erasure')
    .action(
      withContext(async ({ api, out }, id: string | undefined, { yes }: { readonly yes?: true }) => {
        if (id === undefined && !yes) return list(out, await api.list<DeletedProject>(path));
        if (id === undefined || !isId(id))
          return abortCommand(
            'failed',
            'Specify the ID, because names can be reused. To list the IDs, run: cg project erase',
          );
        if (!yes)
          await requireConfirmation('Erase it?', [
            `This permanently erases all config values and comments in the history of the deleted project ${id}.`,
          ]);
        await eraseAllParts(api, id);
        out.message('Erased the history. Existing backups still contain it: take a new one, and delete them.');
      }),
    );

function list(out: Output, erasable: readonly DeletedProject[]): void {
  if (erasable.length === 0) out.message('No project that was deleted over a day ago still has a history.');
  out.list(erasable, {
    ID: ({ id }) => id,
    REMOVED: ({ removedAt }) => removedAt,
    'AUDIT RECORD': ({ summary }) => summary,
    'BASE PROJECT': ({ parentName }) => parentName,
  });
}

async function eraseAllParts(api: Api, id: string): Promise<void> {
  for (;;) {
    const { isComplete } = await api.change<ApiSchemas['ProjectErasureDto']>('POST', `${path}/${id}/erasures`);
    if (isComplete) return;
  }
}
