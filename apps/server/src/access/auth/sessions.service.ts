import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { In } from 'typeorm';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { AuditRecordEntity } from '../../storage/consensus/tables/audit-record.entity';
import { CredentialCheck } from '../users/credential-check';
import { hasSsoAccount } from '../users/accounts.table';
import { refreshFamilies } from '../users/refresh-families.table';
import { requireActor } from '../users/users.permissions';
import { endSession } from './commands/end-session.command';
import type { EndSessionsDto, SessionDto } from './sessions.dto';

/** Lists and ends the caller's sessions. */
@Injectable()
export class SessionsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly credentials: CredentialCheck,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list({ limit, cursor }: PageQuery, context: RequestContext): Promise<Page<SessionDto>> {
    const { state } = this.consensus;
    const user = requireActor(state, context);
    const after = cursor === undefined ? undefined : encodeKey([...decodeCursor(cursor, 1)]);
    const sessions = [...state.of(refreshFamilies).list('byUser', [user.id], { after })];
    const writtenAt = await this.#timesOf(
      sessions.map(({ modIndex }) => modIndex),
      context,
    );
    return toPage(
      sessions,
      { limit, maxBytes: this.settings.maxResponseBytes },
      ({ id, createdAt, expiresAt, kind = null, machine = null, modIndex }) => ({
        id,
        isCurrent: id === context.sessionId,
        createdAt,
        expiresAt,
        kind,
        machine,
        lastUsedAt: writtenAt.get(modIndex) ?? createdAt,
      }),
      ({ id }) => [id],
    );
  }

  /** A session's row is written only when it starts or is renewed, and the audit log has the time of that command. */
  async #timesOf(indexes: readonly number[], { deadline }: RequestContext): Promise<ReadonlyMap<number, string>> {
    const records = await this.history.at(Math.max(0, ...indexes), deadline, (transaction) =>
      transaction.find(AuditRecordEntity, { select: { index: true, at: true }, where: { index: In(indexes) } }),
    );
    return new Map(records.map(({ index, at }) => [index, at]));
  }

  /** Does nothing if the session does not exist or belongs to another user. */
  async end({ currentPassword, sessionId }: EndSessionsDto, context: RequestContext): Promise<void> {
    const user = requireActor(this.consensus.state, context);
    // SSO users have no password to confirm.
    if (currentPassword !== undefined) await this.credentials.checkCurrentPassword(user, currentPassword, context);
    else if (!hasSsoAccount(this.consensus.state, user.id))
      reject('validation-failed', { errors: [{ pointer: '/currentPassword', message: 'is required' }] });
    const sessionIds = Array.from(this.consensus.state.of(refreshFamilies).list('byUser', [user.id]), ({ id }) => id);
    const idsToEnd = sessionId === undefined ? sessionIds : sessionIds.filter((id) => id === sessionId);
    // Send one command per session, each with its own command ID.
    await Promise.all(
      idsToEnd.map((familyId) =>
        this.consensus.execute(endSession, { familyId }, { ...context, commandId: randomUUID() }),
      ),
    );
  }
}
