import { randomUUID } from 'node:crypto';
import { splitSummary } from '../../apps/server/src/common/problems/released-messages';
import { auditCategories, type AuditCategory } from '../../apps/server/src/storage/audit/audit-categories';
import { selectCommands } from '../../apps/server/src/storage/audit/audit-filter.rules';
import { toAuditDto } from '../../apps/server/src/storage/audit/audit-record.presenter';
import type { AuditDto } from '../../apps/server/src/storage/audit/audit.dto';
import { ProjectDirectory } from '../../apps/server/src/storage/audit/project-directory';
import { parseSummary } from '../../apps/server/src/storage/audit/sentences/parse-summary';
import { VisibleNames } from '../../apps/server/src/storage/audit/sentences/visible-names';
import { commandName } from '../../apps/server/src/storage/consensus/command';
import type { CommandRegistry } from '../../apps/server/src/storage/consensus/command.registry';
import { auditRecords } from '../../apps/server/src/storage/consensus/hashes/audit-chain';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import type { AuditRecordEntity } from '../../apps/server/src/storage/consensus/tables/audit-record.entity';
import { createRegistry } from '../support/node/every-feature';
import { bytesOf, envelopeOf, type GoldenEntry, goldenLines, isEntry } from './golden-log';

// The golden log has IDs such as "ada", which look like names. The records here have UUIDs, as those of a real node do.
const uuidsById = new Map<string, string>();
const idsByUuid = new Map<string, string>();

function toUuid(id: string): string {
  const uuid = uuidsById.get(id) ?? randomUUID();
  uuidsById.set(id, uuid);
  idsByUuid.set(uuid, id);
  return uuid;
}

const fromUuid = (uuid: string): string => idsByUuid.get(uuid) ?? uuid;

const withUuids = <Value>(value: Value): Value =>
  JSON.parse(JSON.stringify(value), (field, item: unknown) => {
    if (typeof item !== 'string' || field === 'nodeId') return item;
    if (/^id$|Id$|From$/.test(field)) return toUuid(item);
    return item.replace(/(?<=\b(?:user|team):)[\w-]+/g, toUuid);
  }) as Value;

const registry = createRegistry();

const registryOfUuids = {
  nameOfSubject: (state, { type, id }) => registry.nameOfSubject(state, { type, id: fromUuid(id) }),
  scopeOfProject: (state, id) => registry.scopeOfProject(state, fromUuid(id)),
  actors: {
    ...registry.actors,
    emailOf: (state, id) => registry.actors.emailOf(state, fromUuid(id)),
    formerEmailOf: (state, id) => registry.actors.formerEmailOf(state, fromUuid(id)),
  },
} as CommandRegistry;

function recordWithUuids(stored: AuditRecordEntity, entry: GoldenEntry): AuditRecordEntity {
  const envelope = envelopeOf(entry);
  const command = envelope && registry.command(envelope.type, envelope.version);
  if (!command) throw new Error(`entry ${entry.index} has no command`);
  const result = entry.outcome?.status === 'applied' ? entry.outcome.result : null;
  const { subject, summary } = command.audit(withUuids(envelope.payload), withUuids(result));
  const { tokenName } = splitSummary(stored.summary);
  return {
    ...stored,
    actorId: stored.actorId && toUuid(stored.actorId),
    subjectId: subject.id,
    projectId: subject.projectId ?? null,
    summary: tokenName === undefined ? summary : `with token ${JSON.stringify(tokenName)}: ${summary}`,
  };
}

function present(machine: StateMachine, record: AuditRecordEntity, readsWholeLog: boolean): AuditDto {
  const { state } = machine;
  const directory = readsWholeLog ? new ProjectDirectory(withUuids(registry.listProjects(state))) : undefined;
  const canRead = (projectId: string): boolean => projectId === record.projectId;
  return toAuditDto(state, registryOfUuids, new VisibleNames(state, registryOfUuids, { directory, canRead }), record);
}

const textOf = ({ sentence, subject }: AuditDto): string =>
  `${sentence.beforeName}${subject.name ?? ''}${sentence.afterName}`;

describe('the audit records of the golden log', () => {
  const machine = new StateMachine(registry);
  const records: AuditRecordEntity[] = [];
  /** Each record as a system administrator reads it right away. */
  const fresh: AuditDto[] = [];
  /** Each record after the renames and deletions that follow it. */
  let forAuditor: readonly AuditDto[];
  let forProjectAdmin: readonly AuditDto[];

  beforeAll(() => {
    for (const entry of goldenLines().filter(isEntry)) {
      const { changes } = machine.apply({ ...entry, data: bytesOf(entry) });
      const stored = changes.find(({ table }) => table.name === auditRecords.name)?.after;
      if (!stored) continue;
      const record = recordWithUuids(stored as AuditRecordEntity, entry);
      records.push(record);
      fresh.push(present(machine, record, true));
    }
    forAuditor = records.map((record) => present(machine, record, true));
    forProjectAdmin = records.flatMap((record) => (record.projectId === null ? [] : present(machine, record, false)));
  });

  it('each have a wording in summary-wordings.ts', () => {
    const unknown = records.filter(
      ({ subjectType, summary }) => !parseSummary(subjectType, splitSummary(summary).action, null),
    );
    expect(unknown.map(({ command, summary }) => `${command}: ${summary}`)).toEqual([]);
  });

  it.each([
    ['a UUID or a hash', /[0-9a-f]{8}-[0-9a-f]{4}|[0-9a-f]{64}/],
    ['two periods or spaces', /\.\.|\S {2}\S/],
    ['a field name or a placeholder', /\b[a-z]+[A-Z]\w*|[{}]|\\"/],
    ['a wrong plural', /\b1 \w+s\b/],
  ])('have no sentence with %s', (_fault, pattern) => {
    const sentences = [...fresh, ...forAuditor, ...forProjectAdmin].map(textOf);
    expect(sentences.filter((sentence) => pattern.test(sentence))).toEqual([]);
  });

  it('have the name of their subject inside the sentence', () => {
    const named = [...fresh, ...forAuditor].filter(({ subject }) => subject.name !== null);
    // A sentence without a position for the name would end with its last word, and the name would be appended.
    expect(named.filter(({ sentence }) => !/[ "]$/.test(sentence.beforeName)).map(textOf)).toEqual([]);
  });

  it('name the users and projects that they have only by ID, also after a rename', () => {
    expect(forAuditor.map(textOf)).toEqual(
      expect.arrayContaining([
        'create project shop (now Shop)',
        'add user tina@example.com to team payments',
        'sign out user bob@example.com',
        'create environment heir, with the protection and safeguards of inheriting',
        'protect project vault and its secrets: 1 approval (from user fay@fleet.example and group "sre"), no undo without approval, emergency changes by admins',
      ]),
    );
  });

  it("hide other projects and a deleted user's address from a project admin", () => {
    const sentences = forProjectAdmin.map(textOf);
    expect(sentences).toContain('link config kafka from another project');
    expect(sentences).toContain('grant the role viewer to a deleted user');
    expect(sentences.filter((sentence) => /@\S+ \(deleted\)/.test(sentence))).toEqual([]);
  });

  it('keep a name whole that contains words of its sentence', () => {
    const parsed = parseSummary('schema', 'update schema db: primary: Raise the limit', 'db: primary');
    expect(parsed).toMatchObject({ recordedName: 'db: primary', parts: { note: ': Raise the limit' } });
  });

  it('attribute each sign-in to its user', () => {
    const signIns = fresh.filter((record) => record.outcome === 'applied' && textOf(record).startsWith('sign in'));
    expect(new Set(signIns.map(({ command }) => command.split('@')[0])).size).toBe(3);
    for (const { user, subject } of signIns) expect(user).toEqual({ id: subject.id, name: subject.name });
  });

  it('each have a category', () => {
    const categories = Object.keys(auditCategories) as AuditCategory[];
    const categorized = new Set(categories.flatMap((category) => selectCommands({ category }, registry.commands)));
    const audited = registry.commands.filter(({ isAudited }) => isAudited !== false);
    const names = audited.map(({ type, version }) => commandName(type, version));
    expect(names.filter((name) => !categorized.has(name))).toEqual([]);
  });
});
