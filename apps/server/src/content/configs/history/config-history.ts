import { Inject, Injectable, StreamableFile } from '@nestjs/common';
import type { Repository } from 'typeorm';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import type { RequestContext } from '../../../common/http/request-context';
import type { ConfigName } from '../../../common/config-name';
import { Deadline } from '../../../common/deadline';
import { maxPreviewChanges } from '../diff/diff-preview';
import { previewChanges, serializeDiff } from '../diff/text-diff';
import { reject } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { actorName } from '../../../access/roles/actor-name.rules';
import { namedSchema, schemaName } from '../../schemas/named-schema';
import { toResponseContent, readVersionPage } from '../../schemas/version-page';
import { toTimedPage } from '../../../common/http/pagination/page';
import { ConfigRevisionEntity } from '../tables/config-revision.entity';
import type { DiffQuery, RevisionItemDto, RevisionsQuery } from './config-revisions.dto';
import { lastChangeIndexOf } from '../config.rules';
import { removedVersions } from '../tables/configs.table';
import { plainDataMarkOf } from '../plain-data-mark';
import { requireNotRemoved } from '../removed-versions.rules';
import { sourceFieldOf } from '../copies/copy.rules';

/**
 * Larger contents are not diffed in a list, because a page has up to 200 versions and all of their contents are held
 * in memory.
 */
const maxDiffContentBytes = 50_000;
/** Larger texts with several lines are diffed too, from the newest version on, until they add up to this size. */
const maxDiffTextBytesPerPage = 24 * 1024 ** 2;

// In all queries of this file, $1 is the project and $2 is the key.

/**
 * Selects the contents of the versions $3 to $4 that are small enough to diff. The CASE admits a larger content if it
 * is a string or a template with a line break, which JSON stores as a backslash (`chr(92)`) and `n`.
 */
const contentsSql = `SELECT version, content FROM (
    SELECT version, content, octet_length(content) AS bytes,
      sum(octet_length(content)) OVER (ORDER BY version DESC) AS total_bytes
    FROM config_revisions WHERE project_id = $1 AND key = $2 AND version BETWEEN $3 AND $4 AND content_removed IS NULL
  ) AS revision
  WHERE content IS NULL OR bytes <= ${maxDiffContentBytes} OR CASE WHEN total_bytes <= ${maxDiffTextBytesPerPage}
    THEN left(content, 14) LIKE ANY (ARRAY ['"%', '{"$template":"']) AND strpos(content, chr(92) || 'n') > 0 END`;

/** Selects the versions that contain a `$template`, whether as a template or as plain data. */
const versionsWithTextsSql = `SELECT version, base_version, has_templates, content FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND strpos(content, '{"$template":') > 0`;

/**
 * For each of the `{"$template":"..."}` texts $3, selects the `has_templates` flag of the newest version that contains
 * the text. Versions with a later base version than $4 come last, so that undoing a promotion restores the flag.
 * Selects nothing unless the base version has plain data ($5), or some version of the config has.
 */
const templateFlagsSql = String.raw`SELECT DISTINCT ON (found[1]) found[1] AS text, has_templates IS TRUE AS "isTemplate"
  FROM (${versionsWithTextsSql}) AS revision, regexp_matches(content, '\{"\$template":"(?:[^"\\]|\\.)*"\}', 'g') AS found
  WHERE found[1] = ANY($3) AND ($5 OR EXISTS (${versionsWithTextsSql} AND has_templates IS NULL))
  ORDER BY found[1], (base_version > $4) IS TRUE, version DESC`;

const versionWithTemplatesSql =
  'SELECT FROM config_revisions WHERE project_id = $1 AND key = $2 AND has_templates LIMIT 1';

/** Selects each of the secret names $3, given as JSON strings, that some version references. Ignores copies. */
const referencesSql = String.raw`SELECT DISTINCT found[1]
  FROM config_revisions, regexp_matches(content, '\{"\$secret":("(?:[^"\\]|\\.)*")\}', 'g') AS found
  WHERE project_id = $1 AND key = $2 AND source_project_id IS NULL
    AND strpos(content, '{"$secret":') > 0 AND found[1] = ANY($3)`;

const newestVersionSql = `SELECT content, has_templates AS "hasTemplates" FROM config_revisions
  WHERE project_id = $1 AND key = $2 AND version <= $3 ORDER BY version DESC LIMIT 1`;

type FlaggedContent = Pick<ConfigRevisionEntity, 'content' | 'hasTemplates'>;

/** Reads the versions of a config, including a deleted one. They are stored only in PostgreSQL. */
@Injectable()
export class ConfigHistory {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  async list(projectId: string, key: string, query: RevisionsQuery, context: RequestContext) {
    const page = await this.#query(projectId, key, context, (revisions) =>
      readVersionPage(revisions, { projectId, key }, query, this.settings.maxResponseBytes, (revision) =>
        this.#toDto(revision, context),
      ),
    );
    if (query.changes !== 'true') return page;
    const contents = await this.#loadContents(projectId, key, page.items, context);
    // The page was sized without the diffs, so it may need trimming.
    const limits = {
      limit: query.limit,
      maxBytes: this.settings.maxResponseBytes,
      count: page.items.length,
      deadline: context.deadline,
    };
    const trimmed = await toTimedPage(this.#withChanges(page.items, contents), limits, ({ version }) => [version]);
    return { items: trimmed.items, nextCursor: trimmed.nextCursor ?? page.nextCursor };
  }

  /**
   * Loads the contents of these versions and the one before them, skipping any that are removed or too large for a list.
   * Version 0 is added with a null content, so that version 1 has a predecessor to diff against.
   */
  async #loadContents(
    projectId: string,
    key: string,
    versions: readonly { readonly version: number }[],
    context: RequestContext,
  ): Promise<ReadonlyMap<number, string | null>> {
    const [newest = 0, oldest = 0] = [versions[0]?.version, versions.at(-1)?.version];
    const rows = await this.#query(projectId, key, context, (revisions) =>
      revisions.query<{ readonly version: number; readonly content: string | null }[]>(contentsSql, [
        projectId,
        key,
        oldest - 1,
        newest,
      ]),
    );
    return new Map([[0, null], ...rows.map(({ version, content }) => [version, content] as const)]);
  }

  async *#withChanges<Item extends { readonly version: number }>(
    items: readonly Item[],
    contents: ReadonlyMap<number, string | null>,
  ): AsyncGenerator<Item & Pick<RevisionItemDto, 'changes' | 'hasMoreChanges'>> {
    for (const item of items) {
      const [before, after] = [contents.get(item.version - 1), contents.get(item.version)];
      if (before === undefined || after === undefined) yield item;
      else {
        const { changes, hasMore } = await previewChanges({ before, after, limit: maxPreviewChanges });
        yield { ...item, changes, hasMoreChanges: hasMore };
      }
    }
  }

  async get(projectId: string, key: string, version: number, context: RequestContext) {
    return this.#toDto(await this.revision(projectId, key, version, context), context);
  }

  /**
   * Returns a serialized `DiffDto`. The diff can be large, so it is serialized where it is computed and not parsed
   * again.
   */
  async diff(projectId: string, key: string, { from, to }: DiffQuery, context: RequestContext) {
    const before = await this.requireContent(projectId, key, from, context);
    const after = await this.requireContent(projectId, key, to, context);
    const contents = { before: before.content, after: after.content };
    const diff = await serializeDiff({ ...contents, maxBytes: this.settings.maxResponseBytes });
    const [previousSchema, schema] = [before, after].map((revision) => namedSchema(this.consensus.state, revision));
    const header = JSON.stringify({ from, to, previousSchema, schema, ...plainDataMarkOf(after, before) });
    // Reopen the header object, and append the serialized fields of the diff.
    const parts = [`${header.slice(0, -1)},`, diff, '}'].map((part) => Buffer.from(part));
    return new StreamableFile(Buffer.concat(parts), { type: 'application/json; charset=utf-8' });
  }

  /** Returns the canonical JSON of a version. Rejects as not found if the version is a deletion. */
  async contentOf(projectId: string, key: string, version: number, context: RequestContext): Promise<string> {
    return (await this.requireContent(projectId, key, version, context)).content;
  }

  /** Loads a version, rejecting if it is a deletion. */
  async requireContent(projectId: string, key: string, version: number, context: RequestContext) {
    const revision = await this.revision(projectId, key, version, context);
    const { content, schemaId, schemaVersion, baseVersion = null, hasTemplates = null } = revision;
    if (content === null) reject('revision-not-found', `Version ${version} is a deletion and has no content.`);
    return { content, schemaId, schemaVersion, baseVersion, hasTemplates };
  }

  /**
   * Returns, for each `$template` value, whether the newest version that contains it has templates. The scan is costly,
   * so it returns nothing unless the config has had plain data or its base version has some.
   */
  async findTemplateFlags(
    name: ConfigName,
    texts: readonly string[],
    base: { readonly version: number; readonly hasPlainData: boolean },
  ): Promise<readonly (readonly [string, boolean])[]> {
    const parameters = [texts, base.version, base.hasPlainData];
    const rows = await this.#select<{ text: string; isTemplate: boolean }>(templateFlagsSql, name, parameters);
    return rows.map(({ text, isTemplate }) => [text, isTemplate]);
  }

  async hasHadTemplates(name: ConfigName): Promise<boolean> {
    return (await this.#select(versionWithTemplatesSql, name)).length > 0;
  }

  /** Returns whether each of these distinct names is in a `$secret` of some version that is not a copy. */
  async hasHadReferences(name: ConfigName, secretNames: readonly string[]): Promise<boolean> {
    const texts = secretNames.map((secretName) => JSON.stringify(secretName));
    return (await this.#select(referencesSql, name, [texts])).length === texts.length;
  }

  /** Returns the version, or the one before it if a pending changeset has yet to create it. */
  async findNewestUpTo(name: ConfigName, version: number): Promise<FlaggedContent | undefined> {
    return (await this.#select<FlaggedContent>(newestVersionSql, name, [version])).at(0);
  }

  #select<Row>(sql: string, { projectId, key }: ConfigName, parameters: readonly unknown[] = []): Promise<Row[]> {
    const deadline = Deadline.after(this.settings.requestTimeoutMs);
    return this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<Row[]>(sql, [projectId, key, ...parameters]),
    );
  }

  async revision(projectId: string, key: string, version: number, context: RequestContext) {
    const revision = await this.#query(projectId, key, context, (revisions) =>
      revisions.findOneBy({ projectId, key, version }),
    );
    requireNotRemoved(revision);
    return revision ?? reject('revision-not-found', `Config ${key} has no version ${version}.`);
  }

  /** Runs the query once the database has the config's latest change, and the latest removal of its contents. */
  async #query<T>(
    projectId: string,
    key: string,
    { deadline }: RequestContext,
    query: (revisions: Repository<ConfigRevisionEntity>) => Promise<T>,
  ): Promise<T> {
    const { state } = this.consensus;
    const lastRemovalIndex = state.of(removedVersions).get(projectId, key)?.modIndex ?? 0;
    const index = Math.max(lastChangeIndexOf(state, projectId, key), lastRemovalIndex);
    return this.history.at(index, deadline, (transaction) => query(transaction.getRepository(ConfigRevisionEntity)));
  }

  #toDto(
    {
      baseVersion,
      hasTemplates,
      contentRemoved,
      content,
      sourceProjectId,
      sourceVersion,
      ...revision
    }: ConfigRevisionEntity,
    context: RequestContext,
  ) {
    const { state } = this.consensus;
    const { projectId, schemaId, createdBy } = revision;
    return {
      ...revision,
      schemaName: schemaName(state, schemaId),
      createdByName: actorName(state, context, createdBy, [projectId]),
      ...(typeof baseVersion === 'number' && { baseVersion }),
      ...(hasTemplates && { hasTemplates }),
      ...sourceFieldOf(state, { sourceProjectId, sourceVersion }),
      ...(contentRemoved ? { contentRemoved } : { content: toResponseContent(content) }),
    };
  }
}
