import type { Command } from 'commander';
import type { Change } from '@config-guardian/values';
import type { InputError } from '../api/refusal';
import { Refusal } from '../api/refusal';
import type { Context } from '../command-line/command';
import { aCommand, running } from '../command-line/command';
import { shellWord } from '../command-line/shell-word';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import { requireKey } from '../configs/config-place';
import type { SchemaChange } from '../configs/describe-changes';
import { describeChanges, describeSchemas } from '../configs/describe-changes';
import { describeProcesses } from '../deletions/deletion-preview';
import type { Instances } from '../programs/wait-for-version.command';
import type { Project } from '../projects/find-project';
import { findEnvironment } from '../projects/find-project';
import type { Agreement } from '../requests/agreement-options';
import { takesAgreement } from '../requests/agreement-options';
import { approvalIn, changeOrRequest, isOfApproval } from '../requests/leave-request';
import { waysToPut } from '../secrets/missing-secrets';
import type { Override } from './describe-overrides';
import { describeEnded, describeKept } from './describe-overrides';
import { parentOf } from './environments.command';
import { environmentsOf } from './sibling-environments';

interface Options extends Agreement {
  readonly from?: string;
  readonly dryRun?: true;
}

interface Item extends SchemaChange {
  readonly key: string;
  readonly operation: string;
  readonly version: number | null;
  /** Only in a dry run. */
  readonly changes?: readonly Change[];
  readonly errors?: readonly InputError[];
}

interface Promotion {
  readonly changesets: readonly { readonly items: readonly Item[] }[];
  readonly kept: readonly Override[];
  readonly ended: readonly Override[];
}

export const promoteCommand = (): Command =>
  takesAgreement(
    aCommand('promote', 'Promote configs from the base project to an environment', [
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
      running(async (context, name: string, keys: readonly string[], options: Options) => {
        const { api, out } = context;
        const { from, note, dryRun, emergency } = options;
        keys.forEach(requireKey);
        const parent = await parentOf(context);
        const environment = await findEnvironment(api, parent, name);
        const tried = from === undefined ? undefined : await findEnvironment(api, parent, from);
        // Fetch this before promoting, so that the user is always told how many instances are affected.
        const instances = await api.get<Pick<Instances, 'items'>>(`/v1/projects/${environment.id}/instances`);
        const isUsed = instances.items.length > 0;
        const what = { from: tried?.id, ...(keys.length > 0 && { keys }) };
        const promote = (): Promise<Promotion> =>
          api.change('POST', `/v1/projects/${environment.id}/promotions`, { ...what, note, dryRun, emergency });
        const title = `Promote ${keys.length > 0 ? keys.join(', ') : (from ?? parent.name)} to ${name}`;
        const wanted = () => ({ title, note, promotion: { projectId: environment.id, ...what } });
        const place = shellWord(`${parent.name}/${name}`);
        const promotion = await (dryRun ? promote() : changeOrRequest(context, options, wanted, promote)).catch(
          (error: unknown) => {
            if (error instanceof Refusal) error.advice = waysToPut(error.errors, ` -p ${place}`);
            if (!(error instanceof Refusal) || error.code !== 'request-not-ready') throw error;
            return out.tell(`${name} is already up to date.`);
          },
        );
        if (!promotion) return;
        const items = promotion.changesets.flatMap((changeset) => changeset.items);
        out.object(promotion, items.flatMap(describeItem));
        for (const override of promotion.kept) out.tell(describeKept(name, override));
        for (const override of promotion.ended) out.tell(describeEnded(override));
        const errors = items.flatMap((item) =>
          (item.errors ?? []).flatMap((error) =>
            isOfApproval(error) ? [] : `${error.pointer ?? item.key} ${error.message}`,
          ),
        );
        const ways = waysToPut(
          items.flatMap((item) => item.errors ?? []),
          ` -p ${place}`,
        );
        if (errors.length > 0) stop('differs', [...errors, ...ways]);
        if (items.length === 0) return out.tell(`${name} is already up to date.`);
        for (const { key, operation } of items)
          if (operation === 'delete' && !dryRun)
            out.tell(`Deleted ${key} from ${name}. To restore it, run: cg rollback ${key} -p ${place}`);
        if (from === undefined) await tellUntried(context, parent, environment);
        const processes = describeProcesses(instances.items.length);
        if (dryRun)
          out.tell(
            `Dry run: the promotion to ${name} is valid${isUsed ? ` and would affect ${processes}` : ''}.${approvalIn(items)}`,
          );
        else if (isUsed)
          out.tell(`${name} is in use by ${processes}. To undo the promotion, run: cg rollback KEY -p ${place}`);
      }),
    );

/** Points out --from, because versions from the base project may not have been tested in any environment. */
async function tellUntried(context: Context, parent: Project, environment: Project): Promise<void> {
  const [other] = (await environmentsOf(context, parent)).filter(({ id }) => id !== environment.id);
  if (!other) return;
  const { name } = other;
  context.out.tell(
    `These versions come directly from ${parent.name}. To promote only the versions in ${name}, use --from ${shellWord(name)}`,
  );
}

const describeItem = (item: Item): readonly string[] =>
  hangingIndent(
    [
      `${item.operation} ${item.key}${item.version === null ? '' : ` ${item.version}`}`,
      ...describeSchemas(item),
      ...describeChanges(item.changes ?? []),
    ],
    4,
  );
