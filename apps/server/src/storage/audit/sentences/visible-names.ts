import type { CommandRegistry } from '../../consensus/command.registry';
import type { StateView } from '../../consensus/state/state';
import type { ProjectDirectory } from '../project-directory';

export interface AuditReader {
  /** Set only if the reader may read the whole log. */
  readonly directory: ProjectDirectory | undefined;
  canRead(projectId: string): boolean;
}

const shortIdLength = 8;

/** Looks up, in memory, the names that one reader of the audit log may see. */
export class VisibleNames {
  constructor(
    private readonly state: StateView,
    private readonly registry: CommandRegistry,
    private readonly reader: AuditReader,
  ) {}

  /** A deleted user is in no member list, so only readers of the whole log see the whole email address. */
  user(id: string): string | undefined {
    const { actors } = this.registry;
    const email = actors.emailOf(this.state, id);
    if (email !== undefined) return email;
    const formerEmail = actors.formerEmailOf(this.state, id);
    if (formerEmail === undefined) return undefined;
    return `${this.reader.directory ? formerEmail : formerEmail.slice(0, formerEmail.lastIndexOf('@'))} (deleted)`;
  }

  /** An auditor must be able to tell erased users apart, who have only an ID. */
  erasedUser(id: string): string | undefined {
    return this.reader.directory && `${id.slice(0, shortIdLength)} (deleted)`;
  }

  team(id: string): string | undefined {
    return this.registry.nameOfSubject(this.state, { type: 'team', id });
  }

  /** Returns `PROJECT` or `PROJECT/ENVIRONMENT`. A rejected command can hold the ID of any project. */
  project(id: string): string | undefined {
    const scope = this.registry.scopeOfProject(this.state, id);
    if (!scope) {
      const formerName = this.reader.directory?.formerNameOf(id);
      return formerName && `${formerName} (deleted)`;
    }
    if (!this.reader.directory && !this.reader.canRead(id)) return undefined;
    return scope.environment === null ? scope.projectName : `${scope.projectName}/${scope.environment}`;
  }

  isEnvironment(id: string): boolean {
    const scope = this.registry.scopeOfProject(this.state, id);
    return scope ? scope.environment !== null : this.reader.directory?.parentIdOf(id) !== undefined;
  }
}
