import type { Deadline } from '../../common/deadline';
import type { CommandRegistry } from '../consensus/command.registry';
import type { ConsensusService } from '../consensus/consensus.service';
import type { History } from '../consensus/history';
import { expandCommandFilter } from './audit-filter.rules';
import { type ProductionScope, toProductionScope } from './production-search';
import { ProjectDirectory } from './project-directory';
import { findProjectsVersion, loadProjectHistory, type ProjectPair } from './project-history';

/** All projects that exist or have existed. Only readers of the whole audit log may learn of them. */
export interface KnownProjects {
  readonly directory: ProjectDirectory;
  readonly sharingPairs: readonly ProjectPair[];
  readonly allProductions: ProductionScope;
}

/** Keeps the known projects until one changes, because loading them for each page would make an export quadratic. */
export class KnownProjectsCache {
  #cached: { readonly version: number; readonly projects: KnownProjects } | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly registry: CommandRegistry,
  ) {}

  async get(deadline: Deadline): Promise<KnownProjects> {
    const { appliedIndex } = this.consensus;
    const version = await this.history.at(appliedIndex, deadline, (transaction) =>
      findProjectsVersion(transaction, this.#projectCommands(), appliedIndex),
    );
    if (this.#cached?.version === version) return this.#cached.projects;
    const projects = await this.#load(deadline);
    this.#cached = { version, projects };
    return projects;
  }

  async #load(deadline: Deadline): Promise<KnownProjects> {
    const { state, appliedIndex } = this.consensus;
    const stored = this.registry.listProjects(state);
    const { purgedProjects, formerProductionIds, sharingPairs } = await this.history.at(
      appliedIndex,
      deadline,
      (transaction) => loadProjectHistory(transaction, this.#projectCommands()),
    );
    const directory = new ProjectDirectory([...purgedProjects, ...stored], formerProductionIds);
    const allProductions = toProductionScope(directory.select({ production: true }), sharingPairs, directory);
    return { directory, sharingPairs, allProductions };
  }

  #projectCommands(): readonly string[] {
    return ['project', 'environment'].flatMap((noun) => expandCommandFilter(noun, this.registry.commands));
  }
}
