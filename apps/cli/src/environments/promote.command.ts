import type { Command } from 'commander';
import type { ApiSchemas, WithOptional } from '../api/api-schemas';
import { ApiError } from '../api/api-error';
import type { Context } from '../command-line/command';
import { defineCommand, withContext } from '../command-line/command';
import { quoteForShell } from '../command-line/shell-quoting';
import { abortCommand } from '../command-line/command-error';
import { hangingIndent } from '../command-line/terminal-text';
import { requireKey } from '../configs/config-path';
import { describeChanges, describeSchemas } from '../configs/describe-changes';
import { describeInstances } from '../deletions/deletion-preview';
import type { Project } from '../projects/find-project';
import { findEnvironment } from '../projects/find-project';
import type { ChangeOptions } from '../change-requests/change-options';
import { withChangeOptions } from '../change-requests/change-options';
import { approvalHint, applyOrOpenRequest, isApprovalError } from '../change-requests/open-request';
import { missingSecretHints } from '../secrets/missing-secrets';
import { describeRemovedOverride, describeKeptOverride } from './describe-overrides';
import { findBaseProject } from './environments.command';
import { listEnvironments } from './sibling-environments';

interface Options extends ChangeOptions {
  readonly from?: string;
  readonly dryRun?: true;
}

/** Only the items of a dry run have `changes`, `errors` and schemas. */
type PromotedItem = WithOptional<ApiSchemas['DryRunItemDto'], 'changes' | 'errors' | 'schema' | 'previousSchema'>;

/** `kept` lists the overrides that survive the promotion, and `ended` lists those that it removes. */
type Promotion = ApiSchemas['PromotionDto'];

export const promoteCommand = (): Command =>
  withChangeOptions(
    defineCommand('promote', 'Promote configs from the base project to an environment', [
      'cg promote staging',
      '# Promote only one config',
      'cg promote staging checkout',
      '# Preview promoting the versions in staging to production',
      'cg promote production --from staging --dry-run',
    ]),
  )
    .argument('<environment>', 'Target environment')
    .argument('[keys...]', 'Config keys to promote; defaults to all')
    .option('--from <environment>', 'Promote the versions that this environment has, instead of the latest')
    .option('--dry-run', 'Show the changes without applying them')
    .action(
      withContext(async (context, name: string, keys: readonly string[], options: Options) => {
        const { api, out } = context;
        const { from, note, dryRun, emergency } = options;
        keys.forEach(requireKey);
        const baseProject = await findBaseProject(context);
        const environment = await findEnvironment(api, baseProject, name);
        const source = from === undefined ? undefined : await findEnvironment(api, baseProject, from);
        // Fetch the instances before promoting, so that a failed lookup cannot hide how many of them are affected.
        const instances = await api.get<ApiSchemas['InstancesDto']>(`/v1/projects/${environment.id}/instances`);
        const hasInstances = instances.items.length > 0;
        const selection = { from: source?.id, ...(keys.length > 0 && { keys }) };
        const promote = (): Promise<Promotion> =>
          api.change('POST', `/v1/projects/${environment.id}/promotions`, { ...selection, note, dryRun, emergency });
        const title = `Promote ${keys.length > 0 ? keys.join(', ') : (from ?? baseProject.name)} to ${name}`;
        const buildDraft = () => ({ title, note, promotion: { projectId: environment.id, ...selection } });
        const projectArgument = quoteForShell(`${baseProject.name}/${name}`);
        const promotion = await (dryRun ? promote() : applyOrOpenRequest(context, options, buildDraft, promote)).catch(
          (error: unknown) => {
            if (error instanceof ApiError) error.advice = missingSecretHints(error.errors, ` -p ${projectArgument}`);
            if (!(error instanceof ApiError) || error.code !== 'request-not-ready') throw error;
            return out.message(`${name} is already up to date.`);
          },
        );
        if (!promotion) return;
        const items = promotion.changesets.flatMap((changeset): readonly PromotedItem[] => changeset.items);
        out.object(promotion, items.flatMap(describeItem));
        for (const override of promotion.kept) out.message(describeKeptOverride(name, override));
        for (const override of promotion.ended) out.message(describeRemovedOverride(override));
        const errors = items.flatMap((item) =>
          (item.errors ?? []).flatMap((error) =>
            isApprovalError(error) ? [] : `${error.pointer ?? item.key} ${error.message}`,
          ),
        );
        const hints = missingSecretHints(
          items.flatMap((item) => item.errors ?? []),
          ` -p ${projectArgument}`,
        );
        if (errors.length > 0) abortCommand('differs', [...errors, ...hints]);
        if (items.length === 0) return out.message(`${name} is already up to date.`);
        for (const { key, operation } of items)
          if (operation === 'delete' && !dryRun)
            out.message(`Deleted ${key} from ${name}. To restore it, run: cg rollback ${key} -p ${projectArgument}`);
        if (from === undefined) await suggestPromotingFrom(context, baseProject, environment);
        const instanceCount = describeInstances(instances.items.length);
        if (dryRun)
          out.message(
            `Dry run: the promotion to ${name} is valid${hasInstances ? ` and would affect ${instanceCount}` : ''}.${approvalHint(items)}`,
          );
        else if (hasInstances)
          out.message(
            `${name} is in use by ${instanceCount}. To undo the promotion, run: cg rollback KEY -p ${projectArgument}`,
          );
      }),
    );

/** Points out --from, because versions from the base project may not have been tested in any environment. */
async function suggestPromotingFrom(context: Context, baseProject: Project, environment: Project): Promise<void> {
  const [sibling] = (await listEnvironments(context, baseProject)).filter(({ id }) => id !== environment.id);
  if (!sibling) return;
  const { name } = sibling;
  context.out.message(
    `These versions come directly from ${baseProject.name}. To promote only the versions in ${name}, use --from ${quoteForShell(name)}`,
  );
}

const describeItem = (item: PromotedItem): readonly string[] =>
  hangingIndent(
    [
      `${item.operation} ${item.key}${item.version === null ? '' : ` ${item.version}`}`,
      ...describeSchemas(item),
      ...describeChanges(item.changes ?? []),
    ],
    4,
  );
