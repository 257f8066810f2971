import { Inject, Injectable } from '@nestjs/common';
import { expiryOf } from '../write-gate/temporary-values.rules';
import { decodeCursor, type Page, rejectCursor, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { actorName } from '../../access/roles/actor-name.rules';
import type { ConfigTombstoneEntity } from './tables/config-tombstone.entity';
import { type ConfigView, toConfigView } from './config-view';
import type { ConfigSummary } from './config.rules';
import type { ListConfigsQuery } from './configs.dto';
import { configTombstones } from './tables/configs.table';

/** A deleted config in its last state. */
type DeletedConfig = ConfigView & {
  readonly deletedAt: string;
  readonly deletedBy: string | null;
  readonly deletedByName: string | null;
  readonly isTemporary?: true;
};

interface Row extends Omit<ConfigSummary, 'projectId' | 'modIndex' | 'createdAt' | 'updatedAt'> {
  readonly modIndex: string;
  readonly createdAt: Date | string;
  readonly updatedAt: Date | string;
  readonly deletedAt: Date | string;
  readonly deletedBy: string | null;
}

/** `deleted.version` is the version of the deletion. The version before it is the last one with content. */
const lastVersionsSql = `
  SELECT deleted.key, last.*, creation.*, deletion.* FROM unnest($2::text[], $3::integer[]) AS deleted(key, version),
  LATERAL (
    SELECT version, schema_id AS "schemaId", schema_version AS "schemaVersion", mod_index AS "modIndex",
        created_at AS "updatedAt", created_by AS "updatedBy",
        source_project_id AS "sourceProjectId", source_version AS "sourceVersion"
      FROM config_revisions WHERE project_id = $1 AND key = deleted.key AND version = deleted.version - 1
  ) AS last,
  LATERAL (
    SELECT created_at AS "createdAt", created_by AS "createdBy" FROM config_revisions
      WHERE project_id = $1 AND key = deleted.key AND version < deleted.version AND operation = 'create'
      ORDER BY version DESC LIMIT 1
  ) AS creation,
  LATERAL (
    SELECT created_at AS "deletedAt", created_by AS "deletedBy" FROM config_revisions
      WHERE project_id = $1 AND key = deleted.key AND version = deleted.version
  ) AS deletion`;

const toIsoString = (time: Date | string): string => new Date(time).toISOString();

/** Lists deleted configs, newest first, so that an accidental deletion is easy to find. */
@Injectable()
export class DeletedConfigs {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(projectId: string, query: ListConfigsQuery, context: RequestContext): Promise<Page<DeletedConfig>> {
    rejectUnsupportedParameters(query);
    const { limit, cursor, prefix = '' } = query;
    const { state, appliedIndex } = this.consensus;
    const tombstones = [...state.of(configTombstones).list('byProject', [projectId], { prefix })].sort(newestFirst);
    const cursorPosition = cursor === undefined ? undefined : parseCursor(cursor);
    const start = cursorPosition ? tombstones.findIndex((tombstone) => newestFirst(tombstone, cursorPosition) > 0) : 0;
    const pageTombstones = start === -1 ? [] : tombstones.slice(start, start + limit + 1);
    const parameters = [
      projectId,
      pageTombstones.map(({ key }) => key),
      pageTombstones.map(({ lastVersion }) => lastVersion),
    ];
    const rows = await this.history.at(appliedIndex, context.deadline, (transaction) =>
      transaction.query<Row[]>(lastVersionsSql, parameters),
    );
    const rowsByKey = new Map(rows.map((row) => [row.key, row]));
    const limits = { limit, maxBytes: this.settings.maxResponseBytes };
    return toPage(
      pageTombstones.flatMap(({ key, modIndex }) => {
        const row = rowsByKey.get(key);
        return row ? { key, modIndex, row } : [];
      }),
      limits,
      ({ row }) => this.#toDto(projectId, row, context),
      ({ key, modIndex }) => [modIndex, key],
    );
  }

  #toDto(projectId: string, row: Row, context: RequestContext): DeletedConfig {
    const { state } = this.consensus;
    const { modIndex, createdAt, updatedAt, deletedAt, deletedBy, ...rest } = row;
    const stamps = { modIndex: Number(modIndex), createdAt: toIsoString(createdAt), updatedAt: toIsoString(updatedAt) };
    return {
      ...toConfigView(state, context, { projectId, ...rest, ...stamps }),
      deletedAt: toIsoString(deletedAt),
      deletedBy,
      deletedByName: actorName(state, context, deletedBy, [projectId]),
      ...(expiryOf(state, { projectId, key: row.key }).until !== undefined && { isTemporary: true }),
    };
  }
}

type Position = Pick<ConfigTombstoneEntity, 'modIndex' | 'key'>;

/** Newest first. Configs deleted by the same log entry are sorted by key. */
function newestFirst(one: Position, other: Position): number {
  if (one.modIndex !== other.modIndex) return other.modIndex - one.modIndex;
  if (one.key === other.key) return 0;
  return one.key < other.key ? -1 : 1;
}

function parseCursor(cursor: string): Position {
  const [index = '', key = ''] = decodeCursor(cursor, 2);
  const modIndex = Number(index);
  return Number.isSafeInteger(modIndex) && modIndex > 0 ? { modIndex, key } : rejectCursor();
}

function rejectUnsupportedParameters(query: ListConfigsQuery): void {
  const message = 'cannot be combined with deleted; get a revision to read the content of a deleted config';
  const errors = (['q', 'at', 'include'] as const).flatMap((parameter) =>
    query[parameter] ? [{ parameter, message }] : [],
  );
  if (errors.length > 0) reject('validation-failed', { errors });
}
