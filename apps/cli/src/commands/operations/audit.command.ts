import { json } from 'node:stream/consumers';
import type { Command } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand, exitCodes } from '../../terminal/command-error';
import { formatProject, parseTimeRange } from '../activity/show-activity.command';
import {
  type Context,
  defineCommand,
  defineGroup,
  parsePositiveInteger,
  withContext,
  withCsvOutput,
} from '../shared/command';
import { loadUserNames } from '../shared/user-names';

type AuditRecord = ApiSchemas['AuditDto'];

type Options = Readonly<
  { limit?: number; production?: true } & Partial<
    Record<'since' | 'until' | 'user' | 'category' | 'command' | 'key', string>
  >
>;

const defaultLimit = 50;
const maxKeysInTable = 10;

export const auditCommand = (): Command =>
  defineGroup('audit', 'Read and verify the audit log', [
    withCsvOutput(
      defineCommand('list', 'List audit records, newest first. Without -p, system administrators see the whole log', [
        'cg audit list --since 2h',
        'cg audit list -p shop --key checkout --user ada@example.com',
        'cg audit list --production --since 90d -o csv > changes.csv',
      ]),
    )
      .option(
        '-n, --limit <n>',
        `Maximum number of records to list: by default ${defaultLimit}, and all in CSV`,
        parsePositiveInteger,
      )
      .option('--since <time>', 'Only records since this time: 2h, "yesterday 18:00" or 2026-12-24T18:00')
      .option('--until <time>', 'Only records up to this time')
      .option('--user <email>', 'Only actions of this user, by email address or ID')
      .option('--category <name>', 'Only a category such as session, api-key or protection')
      .option('--command <type>', 'Only a command such as config.update, or a group such as config')
      .option('--key <key>', 'Only records of this config')
      .option('--production', 'Only records of current and former productions, and of changes to who can reach them')
      .action(withContext(listRecords)),
    defineCommand('verify', "Check the hash chain in one node's database. Exits with 1 if it is broken", [
      'cg audit verify',
    ]).action(withContext(verifyChain)),
  ]);

async function listRecords(context: Context, options: Options): Promise<void> {
  const { api, out } = context;
  const isCsv = out.format === 'csv';
  const { limit = isCsv ? Infinity : defaultLimit } = options;
  const { records, isAuditToken } = await fetchRecords(context, options, limit);
  const userOf = (record: AuditRecord) => {
    const { id, name } = record.user ?? { id: record.actorId, name: record.actorEmail };
    // An audit token cannot look up deleted users.
    return [id, name ?? (isAuditToken ? id : null)] as const;
  };
  out.list(records.slice(0, limit), {
    INDEX: ({ index }) => index,
    TIME: ({ at }) => at,
    USER: await loadUserNames(api, records, userOf),
    PROJECT: ({ subject }) => subject.places?.map(formatPlace).join() ?? subject.projectId,
    OUTCOME: ({ outcome, code }) => code ?? outcome,
    ACTION: (record) => formatAction(record, isCsv ? Infinity : maxKeysInTable),
  });
  if (records.length === 0) out.message('No audit records found.');
  if (records.length <= limit) return;
  // A CSV file is passed on without the messages, so it would be taken for the whole log.
  if (isCsv) abortCommand('differs', 'Incomplete: there are earlier records. To export all of them, omit --limit.');
  out.message('There are earlier records. To list them, raise --limit.');
}

/** The stored summary of a changeset or promotion has only its title, so this adds its configs. */
function formatAction({ sentence, subject, summary }: AuditRecord, maxKeys: number): string {
  const action = sentence ? `${sentence.beforeName}${subject.name ?? ''}${sentence.afterName}` : summary;
  const keys = [...new Set(subject.places?.flatMap(labelConfigs))];
  if (keys.length === 0) return action;
  const omitted = keys.length > maxKeys ? ` and ${keys.length - maxKeys} more` : '';
  return `${action} (configs: ${keys.slice(0, maxKeys).join(', ')}${omitted})`;
}

const labelConfigs = ({ configs = [], deletedConfigs }: ApiSchemas['AuditPlaceDto']): readonly string[] =>
  configs.map((key) => (deletedConfigs?.includes(key) ? `${key} (deleted)` : key));

const formatPlace = (place: ApiSchemas['AuditPlaceDto']): string =>
  place.formerName === undefined ? formatProject(place) : `${place.formerName} (deleted)`;

/** Returns one record more than the limit, if there is one. */
async function fetchRecords(
  { api, env, projectFlag, currentProject }: Context,
  options: Options,
  limit: number,
): Promise<{ readonly records: readonly AuditRecord[]; readonly isAuditToken: boolean }> {
  const { since, until, user, category, command, key, production } = options;
  const filters = { ...parseTimeRange({ since, until }), actorId: user, category, command, configKey: key };
  const list = (scope: Query) => api.list<AuditRecord>('/v1/audit', { ...filters, ...scope }, limit + 1);
  const me = await api.get<ApiSchemas['MeDto']>('/v1/auth/me').catch((error: unknown) => {
    if (error instanceof ApiError && error.code === 'forbidden') return undefined;
    throw error;
  });
  if (!me) {
    const project = projectFlag ?? (key && env['CG_PROJECT']);
    return { records: await list({ project, production }), isAuditToken: true };
  }
  const listInCurrentProject = async () => list({ projectId: (await currentProject()).id, include: 'environments' });
  const listAsUser = async (): Promise<readonly AuditRecord[]> => {
    if (production) return list({ project: projectFlag, production });
    if (!me.isAdmin || (projectFlag === undefined && key !== undefined)) return listInCurrentProject();
    if (projectFlag === undefined) return list({});
    // Only the server knows the names of deleted projects.
    return list({ project: projectFlag });
  };
  if (production && !me.isAdmin)
    abortCommand('failed', '--production needs a system administrator or an audit token. Use -p PROJECT/ENVIRONMENT.');
  return { records: await listAsUser(), isAuditToken: false };
}

async function verifyChain({ api, out, progress }: Context): Promise<void> {
  const response = await progress.during('Verifying', () => api.open({ method: 'GET', path: '/v1/audit/verify' }));
  const result = (await json(response)) as ApiSchemas['AuditVerificationDto'];
  const { firstBroken, checked, headHash } = result;
  if (!firstBroken)
    return out.object(result, `The audit log is intact: ${formatCount(checked, 'record')}, head hash ${headHash}.`);
  out.object(result, `The audit log is broken at index ${firstBroken.index}: ${firstBroken.reason}.`);
  out.message("Preserve this node's database as evidence, and compare it with another node or a backup.");
  process.exitCode = exitCodes.differs;
}
