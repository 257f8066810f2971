import { Injectable } from '@nestjs/common';
import type { Response } from 'express';
import type { ContextRequest } from '../../../common/http/request-context';
import { Rejected } from '../../../common/problems/rejected';
import { AdminAuthentication, type Credential } from '../../../access/auth/admin-authentication';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { requireMember } from '../../../access/roles/roles.permissions';
import { streamHeaders, WatchStreams } from './watch-streams';
import type { WatchQuery } from './watch.dto';

/** Opens watch streams for project members. A stream ends when the user loses their token, session or role. */
@Injectable()
export class MemberWatches {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly authentication: AdminAuthentication,
    private readonly streams: WatchStreams,
  ) {}

  async open(projectId: string, { keys }: WatchQuery, request: ContextRequest, response: Response): Promise<void> {
    const credential = await this.authentication.verify(request);
    const checkAccess = () => this.#checkAccess(credential, projectId);
    // The guard has just admitted the user, but their role may have changed since.
    const rejection = checkAccess();
    if (rejection) throw rejection;
    response.setHeader('X-Config-Index', this.consensus.appliedIndex);
    this.streams.open(response, { credential: { projectId, checkAccess }, keys }, streamHeaders);
  }

  #checkAccess(credential: Credential, projectId: string): Rejected | undefined {
    if ('expiresAt' in credential && Date.now() >= credential.expiresAt * 1000) return new Rejected('token-expired');
    try {
      requireMember(this.consensus.state, this.authentication.requireCaller(credential), projectId);
      return undefined;
    } catch (error) {
      if (error instanceof Rejected) return error;
      throw error;
    }
  }
}
