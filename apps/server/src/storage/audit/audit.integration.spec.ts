import 'reflect-metadata';
import {
  aStoredAuditLog,
  lastRecordIndex,
  recordAt,
  type StoredAuditLog,
} from '../../../../../test/support/storage/stored-audit-log';
import { Deadline } from '../../common/deadline';
import type { RequestContext } from '../../common/http/request-context';
import type { Settings } from '../../common/settings/settings';
import type { UnchainedAuditRecord } from '../consensus/hashes/audit-chain';
import type { ActorDirectory, CommandRegistry } from '../consensus/command.registry';
import { AuditQuery } from './audit.dto';
import { AuditService } from './audit.service';
import type { IndexBounds } from '../consensus/record-lists';
import type { ConfigAuditSource, NamedConfig } from './config-audit-source';

/** Changes up to this index count as a config's early changes. */
const lastEarlyIndex = 1_500;

const isChangeOf = (index: number, { projectId, key }: NamedConfig): boolean => {
  const record = recordAt(index);
  return (
    index <= lastRecordIndex &&
    record.projectId === projectId &&
    record.subjectId === key &&
    record.outcome === 'applied'
  );
};

const newestFirst = ({ after, below }: IndexBounds): readonly number[] =>
  Array.from({ length: below - after - 1 }, (_, position) => below - 1 - position);

/** Stands in for the revisions table, which has no rows for rejected commands. */
const configs: ConfigAuditSource = {
  mayHaveRecords: (_state, { key }) => key !== 'nothing',
  changesOf: (_transaction, config, range, limit) =>
    Promise.resolve(
      newestFirst(range)
        .filter((index) => isChangeOf(index, config))
        .slice(0, limit),
    ),
  firstChangesOf: (_transaction, config, range) =>
    Promise.resolve(newestFirst(range).filter((index) => index <= lastEarlyIndex && isChangeOf(index, config))),
  sharingRecordsOf: () => [],
  copyRevisionsAt: () => Promise.resolve([]),
  erasuresOf: () => ({ table: 'content_removals', column: 'index', where: () => 'false' }),
  laterChangesOf: ({ projectId, key }) => ({
    table: 'audit_records',
    column: 'index',
    where: (bind) =>
      `project_id = ${bind(projectId)} AND subject_id = ${bind(key)} AND outcome = 'applied' AND index > ${lastEarlyIndex}`,
  }),
};

describe('AuditService.list', () => {
  let auditLog: StoredAuditLog;
  let audit: AuditService;

  beforeAll(async () => {
    auditLog = await aStoredAuditLog();
    const commands = [1, 2].map((version) => ({ type: 'config.update', version }));
    const actors: ActorDirectory = {
      formerEmailOf: () => undefined,
      emailOf: (_state, actorId) => (actorId === 'user-1' ? 'ada@example.com' : undefined),
      idsOf: (_state, email) =>
        ({ 'ada@example.com': ['user-1'], 'reused@example.com': ['user-1', 'user-2'] })[email] ?? [],
    };
    const names = {
      nameOfSubject: () => 'the app',
      listProjects: () => [],
      scopeOfProject: () => ({ projectName: 'shop', environment: null }),
    };
    // The caller is a system administrator.
    const checkPermission = (): void => undefined;
    const registry = { commands, actors, checkPermission, ...names } as unknown as CommandRegistry;
    const settings = { maxResponseBytes: 1024 ** 2 } as Settings;
    audit = new AuditService(auditLog.consensus, auditLog.history, registry, configs, settings);
  });
  afterAll(() => auditLog?.close());

  const context = (): RequestContext => ({ deadline: Deadline.after(30_000) }) as RequestContext;
  const query = (filter: Partial<AuditQuery>): AuditQuery => Object.assign(new AuditQuery(), filter);

  async function indexesOf(filter: Partial<AuditQuery>): Promise<number[]> {
    const indexes: number[] = [];
    for (let cursor: string | undefined; ;) {
      const page = await audit.list(query({ limit: 200, ...filter, cursor }), context());
      indexes.push(...page.items.map(({ index }) => index));
      if (page.nextCursor === null) return indexes;
      cursor = page.nextCursor;
    }
  }

  const expectedIndexes = (matches: (record: UnchainedAuditRecord) => boolean): number[] =>
    Array.from({ length: lastRecordIndex - 1 }, (_, position) => lastRecordIndex - position).filter((index) =>
      matches(recordAt(index)),
    );

  it('returns records in the API format, newest first', async () => {
    const { items, nextCursor } = await audit.list(query({ limit: 1 }), context());
    const { subjectType: type, subjectId: id, projectId, ...rest } = recordAt(lastRecordIndex);
    const hash = auditLog.stub.auditHead.hash;
    const project = { projectId, projectName: 'shop', environment: null };
    const subject = { type, id, name: 'the app', ...project, places: [project] };
    const sentence = { beforeName: `update config app ${lastRecordIndex} (`, afterName: ')' };
    const extraFields = { actorEmail: null, user: null, subject, sentence, previousHash: expect.any(String), hash };
    expect(items).toEqual([{ ...rest, ...extraFields }]);
    expect(nextCursor).not.toBeNull();
  });

  it('returns each record exactly once across pages', async () =>
    expect(await indexesOf({})).toEqual(expectedIndexes(() => true)));

  it.each<[string, Partial<AuditQuery>, (record: UnchainedAuditRecord) => boolean]>([
    ['a project', { projectId: 'p1' }, ({ projectId }) => projectId === 'p1'],
    ['an actor', { actorId: 'user-1' }, ({ actorId }) => actorId === 'user-1'],
    ['a command with its version', { command: 'config.update@2' }, ({ command }) => command === 'config.update@2'],
    [
      'a command type without a version',
      { command: 'config.update' },
      ({ command }) => command.startsWith('config.update@'),
    ],
    [
      'a config',
      { projectId: 'p1', configKey: 'app' },
      ({ projectId, subjectId }) => projectId === 'p1' && subjectId === 'app',
    ],
    [
      'a config, an actor and a command',
      { projectId: 'p1', configKey: 'app', actorId: 'user-2', command: 'config.update', limit: 7 },
      ({ projectId, subjectId, actorId, command }) =>
        projectId === 'p1' && subjectId === 'app' && actorId === 'user-2' && command.startsWith('config.update@'),
    ],
    ["an actor's email address", { actorId: 'ada@example.com' }, ({ actorId }) => actorId === 'user-1'],
    [
      'an address that two users have had',
      { actorId: 'reused@example.com' },
      ({ actorId }) => actorId === 'user-1' || actorId === 'user-2',
    ],
    ['a start time', { since: '2026-01-01T00:15:00+00:00' }, ({ at }) => at >= '2026-01-01T00:15:00.000Z'],
    ['an end time', { until: '2026-01-01T00:02:00.0005Z' }, ({ at }) => at <= '2026-01-01T00:02:00.000Z'],
    ['a time before all records', { until: '0000-01-01T00:00:00Z' }, () => false],
    ['a time after all records', { since: '9999-12-31T23:59:59-12:00' }, () => false],
    ['an end before the start', { since: '2026-01-01T00:03:00Z', until: '2026-01-01T00:02:00Z' }, () => false],
    [
      'all criteria together',
      {
        projectId: 'p1',
        actorId: 'user-2',
        command: 'config.update',
        since: '2026-01-01T00:05:00Z',
        until: '2026-01-01T00:10:00Z',
      },
      ({ projectId, actorId, command, at }) =>
        projectId === 'p1' &&
        actorId === 'user-2' &&
        command.startsWith('config.update@') &&
        at >= '2026-01-01T00:05:00.000Z' &&
        at <= '2026-01-01T00:10:00.000Z',
    ],
  ])('filters by %s', async (_name, filter, matches) => {
    expect(await indexesOf(filter)).toEqual(expectedIndexes(matches));
  });

  it('rejects an unknown command, user or config instead of returning an empty list', async () => {
    const noConfig = { projectId: 'p1', configKey: 'nothing' };
    for (const filter of [{ command: 'config.remove' }, { actorId: 'bob@example.com' }, noConfig])
      await expect(audit.list(query(filter), context())).rejects.toMatchObject({ code: 'validation-failed' });
  });

  it('rejects a cursor from another list', async () => {
    const cursor = Buffer.from('["p1"]').toString('base64url');
    await expect(audit.list(query({ cursor }), context())).rejects.toMatchObject({ code: 'validation-failed' });
  });
});
