import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { namesEtag } from '../common/http/etag';
import { requireConfig } from '../configs/config.rules';
import type { ConfigEntity } from '../configs/config.entity';
import { configs } from '../configs/configs.table';
import { ConsensusService } from '../consensus/consensus.service';
import type { TableView } from '../consensus/state/table-view';
import { markOf } from '../projects/project-mark';
import { SecretValues } from '../secrets/secret-values';
import type { LargeAnswer } from './large-answer';
import type { PreparedAnswer, Representation } from './prepared-answers';
import { PreparedAnswers } from './prepared-answers';
import type { ProjectRevision } from './project-revisions';
import { ProjectRevisions } from './project-revisions';
import { projectPieces } from './project-text';
import type { ProjectHead } from './project-text';
import type { Audience } from './watch/event-frames';

/** The number of key lists to cache responses for. Most instances of a service request the same list. */
const keptSelections = 1_000;

/** The ETag of a selection also depends on its keys, so that a client that requests more keys does not get a 304. */
const etagOf = ({ index }: Pick<ProjectRevision, 'index'>, selection?: readonly string[]): string =>
  selection === undefined ? `"${index}"` : `"${index}.${markOf(selection.join())}"`;

/** Builds read API responses synchronously from the current state. */
@Injectable()
export class ReadService {
  readonly #selections = new LRUCache<string, object>({ max: keptSelections });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly revisions: ProjectRevisions,
    private readonly prepared: PreparedAnswers,
    private readonly secrets: SecretValues,
  ) {}

  config(projectId: string, key: string, representation: Representation): PreparedAnswer {
    const config = requireConfig(this.consensus.state, projectId, key);
    return this.prepared.config(this.secrets.fill(config), representation);
  }

  project(projectId: string, ifNoneMatch?: string): PreparedAnswer | LargeAnswer {
    return this.projectAtHand(projectId, ifNoneMatch) ?? this.#projectAnswer(projectId);
  }

  /** Returns the response with all configs if it is cached, or if the client's ETag matches and no body is needed. */
  projectAtHand(projectId: string, ifNoneMatch?: string): PreparedAnswer | undefined {
    const revision = this.revisions.of(projectId);
    const held = this.prepared.preparedProject(revision);
    if (held) return held;
    const etag = etagOf(revision);
    return namesEtag(ifNoneMatch, etag) ? this.prepared.withoutBody(etag) : undefined;
  }

  /** Returns the configs with these keys, omitting any that do not exist. */
  selection(projectId: string, keys: ReadonlySet<string>, ifNoneMatch?: string): PreparedAnswer | LargeAnswer {
    const revision = this.revisions.of(projectId);
    const selected = [projectId, ...[...keys].sort()];
    return this.#selected({ index: revision.index }, selected, () => this.#rowsOf(projectId, keys), ifNoneMatch);
  }

  /**
   * Returns the configs that this node can decrypt, plus the keys of the others, or undefined if it can decrypt all of
   * them. Clients must opt in, because older ones would treat an omitted config as deleted.
   */
  partial(
    projectId: string,
    keys: ReadonlySet<string> | null,
    ifNoneMatch?: string,
  ): PreparedAnswer | LargeAnswer | undefined {
    const stored = this.#storedRows(projectId, keys);
    const filled = stored.map((row) => this.secrets.tryFill(row));
    const unavailable = stored.filter((_row, n) => !filled[n]).map(({ key }) => key);
    if (unavailable.length === 0) return undefined;
    // Config keys cannot contain spaces, so this never collides with a complete selection.
    const selected = [projectId, ...[...(keys ?? [])].sort(), `without ${markOf(unavailable.join())}`];
    const head = { index: this.revisions.of(projectId).index, unavailable };
    return this.#selected(head, selected, () => filled.filter((row) => row !== undefined), ifNoneMatch);
  }

  #selected(
    head: ProjectHead,
    selected: readonly string[],
    rows: () => readonly ConfigEntity[],
    ifNoneMatch?: string,
  ): PreparedAnswer | LargeAnswer {
    const etag = etagOf(head, selected);
    if (namesEtag(ifNoneMatch, etag)) return this.prepared.withoutBody(etag);
    const name = [head.index, ...selected].join();
    const selection = this.#selections.get(name) ?? {};
    this.#selections.set(name, selection);
    return this.prepared.project(selection, etag, head, rows);
  }

  /** Rejects if this node lacks an encryption key needed to resolve the secrets in these configs. */
  requireSecrets(projectId: string, keys: ReadonlySet<string> | null): void {
    this.secrets.requireKeys(projectId, () => this.#storedRows(projectId, keys));
  }

  /** Returns the JSON for the given configs, or for all of them, in chunks. Users get secret references unresolved. */
  projectPieces(projectId: string, keys: ReadonlySet<string> | null, audience: Audience): Iterable<Buffer> {
    const head = { index: this.revisions.of(projectId).index };
    if (audience === 'users') return projectPieces(head, this.#storedRows(projectId, keys));
    if (keys === null) {
      const answer = this.#projectAnswer(projectId);
      return 'body' in answer ? [answer.body] : answer.text();
    }
    return projectPieces(head, this.#rowsOf(projectId, keys));
  }

  #storedRows(projectId: string, keys: ReadonlySet<string> | null): readonly ConfigEntity[] {
    const table = this.consensus.state.of(configs);
    return keys === null ? [...table.list('byProject', [projectId])] : rowsOf(table, projectId, keys);
  }

  #rowsOf(projectId: string, keys: ReadonlySet<string>): readonly ConfigEntity[] {
    return rowsOf(this.consensus.state.of(configs), projectId, keys).map((row) => this.secrets.fill(row));
  }

  #projectAnswer(projectId: string): PreparedAnswer | LargeAnswer {
    const revision = this.revisions.of(projectId);
    const rows = (): readonly ConfigEntity[] =>
      Array.from(this.consensus.state.of(configs).list('byProject', [projectId]), (row) => this.secrets.fill(row));
    return this.prepared.project(revision, etagOf(revision), { index: revision.index }, rows);
  }
}

const rowsOf = (
  table: TableView<ConfigEntity>,
  projectId: string,
  keys: ReadonlySet<string>,
): readonly ConfigEntity[] => [...keys].sort().flatMap((key) => table.get(projectId, key) ?? []);
