import type { Command } from 'commander';
import { isSameJsonValue } from '@config-guardian/values';
import type { Api } from '../api/api';
import type { MaySayYes, Proposal } from '../changes/proposal';
import { makeProposed } from '../changes/proposal';
import type { Context } from '../command-line/command';
import { aCommand, asOfOption, running, wholeNumber } from '../command-line/command';
import { stop } from '../command-line/stopped';
import { tellUnpromoted } from '../environments/sibling-environments';
import type { Project } from '../projects/find-project';
import { takesAgreement } from '../requests/agreement-options';
import type { ChangesetItem } from '../requests/leave-request';
import { changeOneOrRequest } from '../requests/leave-request';
import { requireKey } from './config-place';
import { changesBetween, describeChanges } from './describe-changes';
import type { Revision } from './revisions';
import { revisionsOf } from './revisions';
import type { StoredConfig } from './stored-config';
import { findConfig, pathOf } from './stored-config';

interface Options extends MaySayYes {
  readonly withSchema?: true;
  readonly asOf?: string;
}

export const rollbackCommand = (): Command =>
  takesAgreement(aCommand('rollback', 'bring back what a config was in an earlier version, or a deleted config'))
    .alias('restore')
    .argument('[key]', 'with --as-of, by default all configs of the project')
    .argument('[version]', 'by default the last that differs from the current', wholeNumber)
    .option('--with-schema', 'also the schema that it had then')
    .addOption(asOfOption().conflicts('withSchema'))
    .option('--yes', 'with --as-of, also if this deletes configs or changes all of the project')
    .action(
      running(async (context, key: string | undefined, given: number | undefined, options: Options) => {
        if (options.asOf !== undefined && given !== undefined)
          return stop('failed', 'Say a version or --as-of, not both.');
        if (options.asOf !== undefined) return bringBackMoment(context, key, options.asOf, options);
        if (key === undefined) return stop('failed', 'Which config? cg rollback KEY, or --as-of TIME for all of them.');
        const { api, out, chosenProject } = context;
        const { note, withSchema, emergency } = options;
        const project = await chosenProject();
        const held = await findConfig(api, project, requireKey(key));
        if (!held) {
          const { version, content, schemaId } = await lastBeforeDeletion(api, project, key, given);
          const path = `/v1/projects/${project.id}/configs`;
          const item = () => ({ projectId: project.id, key, operation: 'create', schemaId, content }) as const;
          const created = await changeOneOrRequest(context, options, { title: `Bring back ${key}`, note, item }, () =>
            api.change<StoredConfig>('POST', path, { key, schemaId, content, note, emergency }),
          );
          if (!created) return;
          out.object(created, `${key} is there again, at version ${created.version}, as it was in ${version}.`);
          return tellUnpromoted({ api, out }, project, [key]);
        }
        const targetVersion = given ?? (await lastOther(api, project, held, withSchema));
        const { version: expectedVersion } = held;
        const item = async (): Promise<ChangesetItem> => {
          const { content, schemaId } = await api.get<Revision>(`${pathOf(project, key)}/revisions/${targetVersion}`);
          const change = { projectId: project.id, key, operation: 'update', expectedVersion, content } as const;
          return withSchema ? { ...change, schemaId } : change;
        };
        const title = `Bring back ${key} as it was in version ${targetVersion}`;
        const changed = await changeOneOrRequest(context, options, { title, note, item }, () => {
          const body = { targetVersion, expectedVersion, note, withSchema, emergency };
          return api.change<StoredConfig>('POST', `${pathOf(project, key)}/rollback`, body);
        });
        if (!changed) return;
        const lines = describeChanges(changesBetween(held.content, changed.content)).map((line) => `  ${line}`);
        out.object(changed, [`${key} is at version ${changed.version}, as it was in ${targetVersion}.`, ...lines]);
        await tellUnpromoted({ api, out }, project, [key]);
      }),
    );

/** Whatever was done since: what was created goes, and what was deleted comes back. */
async function bringBackMoment(context: Context, key: string | undefined, at: string, options: Options): Promise<void> {
  const { id, name } = await context.chosenProject();
  const keys = key === undefined ? undefined : [requireKey(key)];
  const proposal = await context.api.check<Proposal>(`/v1/projects/${id}/restorations`, { at, keys });
  const needsYes = key === undefined || proposal.items.some(({ operation }) => operation === 'delete');
  const title = `Bring back ${key ?? name} as of ${at}`;
  const nothing = `${key ?? name} is as it was then.`;
  await makeProposed(context, options, { title, proposal, needsYes, nothing });
}

/** The last version that had something else. Some changes, such as most promotions, leave a config as it is. */
async function lastOther(
  api: Api,
  project: Project,
  { key, version, content, schemaId }: StoredConfig,
  withSchema = false,
): Promise<number> {
  for await (const revision of revisionsOf(api, project, key, { page: 20, content: true })) {
    if (revision.version >= version || revision.operation === 'delete') continue;
    const hasOtherSchema = withSchema && revision.schemaId !== schemaId;
    if (hasOtherSchema || !isSameJsonValue(revision.content ?? null, content)) return revision.version;
  }
  return stop('failed', `${key} never had another value: there is nothing to go back to.`);
}

async function lastBeforeDeletion(
  api: Api,
  project: Project,
  key: string,
  wanted: number | undefined,
): Promise<Revision> {
  for await (const revision of revisionsOf(api, project, key, { page: 20, content: true }))
    if (revision.operation !== 'delete' && (wanted === undefined || revision.version === wanted)) return revision;
  const what = wanted === undefined ? `a config "${key}"` : `a version ${wanted} of "${key}"`;
  return stop('failed', `${project.name} never had ${what}. cg list shows what there is.`);
}
