import type { Type } from '@nestjs/common';
import type { Caller, ExclusiveScope } from '../../common/caller';
import { reject } from '../../common/problems/rejected';
import {
  type CommandDefinition,
  commandName,
  type Permission,
  type PermissionRule,
  type PermissionSubject,
} from './command';
import { consensusFeature } from './consensus.feature';
import type { EncryptedColumn } from './encrypted-column';
import type { HashedHistory } from './hashes/hashed-history';
import type { ReferenceDefinition, TableDefinition } from './state/table-definition';
import type { StateView } from './state/state';
import type { RowChange } from './state/transaction';

/** Maps between actor IDs and email addresses. */
export interface ActorDirectory {
  /** Returns undefined if the actor was deleted. */
  emailOf(state: StateView, actorId: string): string | undefined;
  /** Returns undefined unless the actor was deleted and is not erased. */
  formerEmailOf(state: StateView, actorId: string): string | undefined;
  /** Includes deleted users who had the address, unless it was erased. */
  idsOf(state: StateView, email: string): readonly string[];
}

/** Looks up API tokens. */
export interface TokenDirectory {
  /** Returns the ID of the token with this hash. */
  idOf(state: StateView, hash: string): string | undefined;
  /** Returns the caller that the token acts as at the given time. Rejects with `unauthenticated` or `token-expired`. */
  callerOf(state: StateView, tokenId: string, atMs: number): Caller;
  /** Returns undefined if the token was deleted. */
  nameOf(state: StateView, tokenId: string): string | undefined;
  /** Rejects the uncommitted changes of a command if a manage token may not make them. `state` includes them. */
  checkManagedChanges(state: StateView, changes: readonly RowChange[]): void;
}

/** The names of a project and its environment. */
export interface ProjectScope {
  readonly projectName: string;
  /** Null if the project is not an environment. */
  readonly environment: string | null;
}

/** A project or environment, under the name that it has, or had when it was deleted. */
export interface KnownProject {
  readonly id: string;
  /** Set for an environment. */
  readonly parentId: string | null;
  readonly name: string;
  readonly isDeleted: boolean;
}

/** A lookup by ID that returns undefined for a deleted item. */
type LookupById<Result> = (state: StateView, id: string) => Result | undefined;

/** Everything that a feature registers with the rest of the server. */
export interface Feature {
  readonly tables?: readonly object[];
  readonly commands?: readonly object[];
  readonly references?: readonly object[];
  readonly permissions?: readonly PermissionRule[];
  /** The feature's columns that are encrypted with SECRETS_KEYS. */
  readonly encrypted?: readonly EncryptedColumn[];
  readonly actors?: ActorDirectory;
  readonly tokens?: TokenDirectory;
  readonly hashedHistory?: HashedHistory;
  /** Display name lookups for audit subjects, by subject type. Types that have only an ID are omitted. */
  readonly subjects?: Readonly<Record<string, LookupById<string>>>;
  readonly scopeOfProject?: LookupById<ProjectScope>;
  readonly environmentIdsOf?: (state: StateView, projectId: string) => readonly string[];
  /** Lists all projects and environments, including the deleted ones that are not purged yet. */
  readonly listProjects?: (state: StateView) => readonly KnownProject[];
  /** The feature's OpenAPI tags, each with a description. */
  readonly tags?: Readonly<Record<string, string>>;
  /** The feature's routes and services. Only a full node loads them. */
  readonly module?: () => Promise<Type>;
}

const scopeRejections: Readonly<Record<ExclusiveScope, string>> = {
  backup: 'This API token can only take backups.',
  audit: 'This API token can only read the audit log and the access review.',
};

const builtInRules: readonly PermissionRule[] = [
  { rule: 'anyone', check: () => undefined },
  {
    rule: 'the-system',
    check: (_state, { actorId }) => {
      if (actorId !== null) throw new Error('a system command was proposed on behalf of a user');
    },
  },
];

/** All commands, tables and permission rules. Features register them before the log starts. */
export class CommandRegistry {
  readonly #commands = new Map<string, CommandDefinition>();
  readonly #tables = new Map<string, TableDefinition<object, string>>();
  readonly #references: ReferenceDefinition[] = [];
  readonly encryptedColumns: EncryptedColumn[] = [];
  /** Finds no actors until a feature provides users. */
  actors: ActorDirectory = { emailOf: () => undefined, formerEmailOf: () => undefined, idsOf: () => [] };
  /** Finds no tokens until a feature provides them. */
  tokens: TokenDirectory = {
    idOf: () => undefined,
    callerOf: () => reject('unauthenticated'),
    nameOf: () => undefined,
    checkManagedChanges: () => undefined,
  };
  /** Undefined if no feature has history rows that the audit chain covers. */
  hashedHistory: HashedHistory | undefined;
  /** Finds no projects until a feature provides them. */
  scopeOfProject: LookupById<ProjectScope> = () => undefined;
  environmentIdsOf: (state: StateView, projectId: string) => readonly string[] = () => [];
  listProjects: (state: StateView) => readonly KnownProject[] = () => [];
  readonly #subjects = new Map<string, LookupById<string>>();
  readonly #rules = new Map<string, PermissionRule>(builtInRules.map((rule) => [rule.rule, rule]));

  constructor(...features: readonly Feature[]) {
    this.register(consensusFeature);
    for (const feature of features) this.register(feature);
  }

  get tables(): readonly TableDefinition<object, string>[] {
    return [...this.#tables.values()];
  }

  get references(): readonly ReferenceDefinition[] {
    return this.#references;
  }

  get commands(): readonly CommandDefinition[] {
    return [...this.#commands.values()];
  }

  register(feature: Feature): void {
    // A feature's lists mix definitions with different row and payload types. Those types are erased here.
    for (const table of (feature.tables ?? []) as readonly TableDefinition<object, string>[]) {
      if (this.#tables.has(table.name)) throw new Error(`table ${table.name} is registered twice`);
      this.#tables.set(table.name, table);
    }
    for (const command of (feature.commands ?? []) as readonly CommandDefinition[]) {
      const name = commandName(command.type, command.version);
      if (this.#commands.has(name)) throw new Error(`command ${name} is registered twice`);
      this.#commands.set(name, command);
    }
    this.#references.push(...((feature.references ?? []) as readonly ReferenceDefinition[]));
    this.encryptedColumns.push(...(feature.encrypted ?? []));
    if (feature.actors) this.actors = feature.actors;
    if (feature.tokens) this.tokens = feature.tokens;
    if (feature.hashedHistory) this.hashedHistory = feature.hashedHistory;
    if (feature.scopeOfProject) this.scopeOfProject = feature.scopeOfProject;
    if (feature.environmentIdsOf) this.environmentIdsOf = feature.environmentIdsOf;
    if (feature.listProjects) this.listProjects = feature.listProjects;
    for (const [type, nameOf] of Object.entries(feature.subjects ?? {})) this.#subjects.set(type, nameOf);
    for (const rule of feature.permissions ?? []) {
      if (this.#rules.has(rule.rule)) throw new Error(`permission rule ${rule.rule} is registered twice`);
      this.#rules.set(rule.rule, rule);
    }
  }

  command(type: string, version: number): CommandDefinition | undefined {
    return this.#commands.get(commandName(type, version));
  }

  nameOfSubject(state: StateView, { type, id }: { readonly type: string; readonly id: string }): string | undefined {
    return this.#subjects.get(type)?.(state, id);
  }

  /** Rejects unless the caller has the permission for the subject in the given state. */
  checkPermission(state: StateView, permission: Permission, caller: Caller, subject: PermissionSubject): void {
    const rule = this.#rules.get(permission.rule);
    if (!rule) throw new Error(`permission rule ${permission.rule} is not registered`);
    const scope = caller.token?.scope;
    if (scope && scope !== 'manage' && scope !== rule.allowsScope) reject('forbidden', scopeRejections[scope]);
    rule.check(state, caller, subject, permission.argument);
  }
}
