import { clusterMembers } from '../../apps/server/src/node/cluster/cluster-members.table';
import { configs, configTombstones } from '../../apps/server/src/content/configs/tables/configs.table';
import { deletions } from '../../apps/server/src/storage/consensus/deletions/deletions.table';
import type { StateView } from '../../apps/server/src/storage/consensus/state/state';
import { parseProjectName } from '../../apps/server/src/access/projects/environment.rules';
import { projects } from '../../apps/server/src/access/projects/projects.table';
import type { RoleName } from '../../apps/server/src/access/roles/role.entity';
import { roles } from '../../apps/server/src/access/roles/roles.table';
import { closureOf, versionOf } from '../../apps/server/src/content/schemas/schema.rules';
import { schemaReferences, schemas } from '../../apps/server/src/content/schemas/schemas.table';
import { refreshFamilies } from '../../apps/server/src/access/users/refresh-families.table';
import { users } from '../../apps/server/src/access/users/users.table';
import type { Pick } from './pick';
import { json, noise, text } from './random-strings';

type GeneratedIds = Map<string, string[]>;
interface ConfigRef {
  readonly projectId: string;
  readonly key: string;
}
type IdAndValue = readonly [id: string, value: string];
type IdAndValuePair = readonly [IdAndValue, IdAndValue];

const keys = ['a', 'a.b', 'B', 'constructor', `z${'-'.repeat(254)}`];

/** The input to a command generator: the state, every ID generated so far, and a random source. */
export class GeneratorContext {
  constructor(
    readonly pick: Pick,
    readonly state: StateView,
    readonly index: number,
    private readonly generatedIds: GeneratedIds,
    private readonly sequenceNumber: number,
    /** The time of the latest entry, in milliseconds since the epoch. */
    readonly atMs = 0,
  ) {}

  #idCount = 0;
  newId(kind: string): string {
    const id = `${kind}-${this.sequenceNumber}-${++this.#idCount}`;
    this.generatedIds.set(kind, [...(this.generatedIds.get(kind) ?? []), id]);
    return id;
  }

  /** Stores data that is not in the state, for use by later proposals. */
  remember(name: string, value: object): void {
    this.generatedIds.set(name, [...(this.generatedIds.get(name) ?? []), JSON.stringify(value)]);
  }

  recall<Value extends object>(name: string): readonly Value[] {
    return (this.generatedIds.get(name) ?? []).map((text) => JSON.parse(text) as Value);
  }

  orNull<T>(make: () => T): T | null {
    return this.pick.chance(0.3) ? null : make();
  }

  maybe<const Name extends string, T>(name: Name, make: () => T): { readonly [key in Name]?: T } {
    return this.pick.chance(0.4) ? ({ [name]: make() } as { [key in Name]: T }) : {};
  }

  /** Usually an existing ID, sometimes a deleted one, and rarely an unknown one that is hard to store. */
  #id(kind: string, existing: readonly string[]): string {
    const generated = this.generatedIds.get(kind) ?? [];
    if (existing.length > 0 && this.pick.chance(0.85)) return this.pick.of(existing);
    if (generated.length > 0 && this.pick.chance(0.8)) return this.pick.of(generated);
    if (this.pick.chance(0.7)) return 'nothing';
    return this.pick.chance(0.4) ? noise(this.pick, 9_000) : this.pick.of(['a\u0000b', '\ud800']);
  }

  userId = (): string =>
    this.#id(
      'user',
      [...this.state.of(users).all()].map(({ id }) => id),
    );
  projectId = (): string =>
    this.#id(
      'project',
      [...this.state.of(projects).all()].map(({ id }) => id),
    );
  /** Usually an item that can be restored. */
  deletedId(kind: 'projects' | 'schemas' | 'webhooks' | 'users'): string {
    const deleted = [...this.state.of(deletions).all()].filter((deletion) => deletion.kind === kind);
    if (deleted.length > 0 && this.pick.chance(0.9)) return this.pick.of(deleted).id;
    const { projectId, schemaId, userId } = this;
    return { projects: projectId, schemas: schemaId, webhooks: () => 'nothing', users: userId }[kind]();
  }
  schemaId = (): string =>
    this.#id(
      'schema',
      [...this.state.of(schemas).all()].map(({ id }) => id),
    );
  /** Usually a schema that can be deleted. */
  unusedSchemaId(): string {
    const unused = [...this.state.of(schemas).all()].filter(
      ({ id }) =>
        [...this.state.withDeleted(configs).list('bySchema', [id])].length === 0 &&
        [...this.state.of(schemaReferences).list('byReferred', [id])].length === 0,
    );
    return unused.length > 0 && this.pick.chance(0.7) ? this.pick.of(unused).id : this.schemaId();
  }
  familyId = (): string =>
    this.#id(
      'family',
      [...this.state.of(refreshFamilies).all()].map(({ id }) => id),
    );

  /** Nodes are rarely removed, so a small pool of names is enough. */
  nodeId(): string {
    const members = [...this.state.of(clusterMembers).all()].filter(({ standing }) => standing !== 'removed');
    if (members.length > 1 && this.pick.chance(0.6)) return this.pick.of(members).nodeId;
    return `node-${this.pick.below(40)}`;
  }

  actor(): string {
    const admins = [...this.state.of(users).list('byAdmin', ['true'])].map(({ id }) => id);
    return admins.length > 0 && this.pick.chance(0.7) ? this.pick.of(admins) : this.userId();
  }

  passwordHash(userId?: string): string {
    const current = userId === undefined ? undefined : this.state.of(users).get(userId)?.passwordHash;
    return current !== undefined && this.pick.chance(0.9) ? current : 'a guess';
  }

  tokenHash(familyId: string): string {
    const current = this.state.of(refreshFamilies).get(familyId)?.tokenHash;
    return current !== undefined && this.pick.chance(0.8) ? current : 'a used one';
  }

  ifMatch(table: 'users' | 'projects' | 'roles'): number | null {
    if (this.pick.chance(0.8)) return null;
    const rows = [...this.state.of({ users, projects, roles }[table] as typeof users).all()];
    return rows.length > 0 && this.pick.chance(0.5) ? this.pick.of(rows).modIndex : -1;
  }

  pickMembership(): { readonly projectId: string; readonly userId: string } {
    const current = [...this.state.of(roles).all()];
    if (current.length === 0 || this.pick.chance(0.2)) return { projectId: this.projectId(), userId: this.userId() };
    const { projectId, userId } = this.pick.of(current);
    return { projectId, userId };
  }

  role = (): RoleName => this.pick.of(['admin', 'editor', 'viewer']);
  key = (): string => this.pick.of(keys);

  schemaNames() {
    return { name: text(this.pick, 'schema'), description: this.orNull(() => text(this.pick, 'words')) };
  }

  /** Rarely changes the `$id`, because that is rejected while other schemas reference it. */
  schemaUri(schemaId: string): string | null {
    const current = this.state.of(schemas).get(schemaId)?.schemaUri ?? null;
    return this.pick.chance(0.8) ? current : this.orNull(() => text(this.pick, 'uri'));
  }

  /** A schema's content, its references and the versions it was validated against. */
  schemaFields() {
    const references = this.pick.chance(0.4) ? [...new Set([this.schemaId(), this.schemaId()])] : [];
    const schemaUri = this.orNull(() => text(this.pick, 'uri'));
    return { content: json(this.pick), draft: '2020-12', schemaUri, references, closure: this.closureOf(references) };
  }

  /** The schema versions to validate against for these references. Sometimes deliberately stale. */
  closureOf(schemaIds: readonly string[]) {
    const existingIds = schemaIds.filter((id) => this.state.of(schemas).get(id));
    const unknown = schemaIds.filter((id) => !existingIds.includes(id)).map((schemaId) => ({ schemaId, version: 1 }));
    const currentVersions = existingIds.flatMap((id) => closureOf(this.state, id)).map(versionOf);
    const lag = this.pick.chance(0.1) ? 1 : 0;
    return [...unknown, ...currentVersions.map(({ schemaId, version }) => ({ schemaId, version: version - lag }))];
  }

  checkedIndex = (): number => Math.max(0, this.index - (this.pick.chance(0.7) ? 0 : this.pick.below(20)));

  /** Content for the config's current schema, or sometimes for another schema. */
  contentFields(configRef?: ConfigRef) {
    const current = configRef && this.state.of(configs).get(configRef.projectId, configRef.key)?.schemaId;
    const schemaId = current !== undefined && this.pick.chance(0.8) ? current : this.schemaId();
    return { content: json(this.pick), schemaId, closure: this.closureOf([schemaId]) };
  }

  pickConfig(): ConfigRef {
    const configRefs = [...this.state.of(configs).all(), ...this.state.of(configTombstones).all()];
    if (configRefs.length === 0 || this.pick.chance(0.1)) return { projectId: this.projectId(), key: this.key() };
    const { projectId, key } = this.pick.of(configRefs);
    return { projectId, key };
  }

  configPrecondition = ({ projectId, key }: ConfigRef) =>
    this.#precondition(this.state.of(configs).get(projectId, key));
  schemaPrecondition = (schemaId: string) => this.#precondition(this.state.of(schemas).get(schemaId));

  #precondition(row: { readonly version: number; readonly modIndex: number } | undefined) {
    const { version = 1, modIndex = 1 } = row ?? {};
    const lag = this.pick.chance(0.15) ? 1 : 0;
    return {
      expectedVersion: this.orNull(() => version - lag),
      ifMatch: this.pick.chance(0.8) ? null : modIndex - lag,
    };
  }

  twoUsers = (): IdAndValuePair | undefined =>
    this.#pickTwo([...this.state.of(users).all()].map(({ id, email }) => [id, email] as const));
  /** Uses display names, because an environment's stored name also includes its parent. */
  twoProjects = (): IdAndValuePair | undefined =>
    this.#pickTwo(
      [...this.state.of(projects).all()].map((project) => [project.id, parseProjectName(project).name] as const),
    );

  #pickTwo(named: readonly IdAndValue[]): IdAndValuePair | undefined {
    const one = named.length < 2 ? undefined : this.pick.of(named);
    const others = named.filter((other) => other !== one);
    return one && [one, this.pick.of(others)];
  }
}
