import { type CanActivate, type ExecutionContext, Inject, Injectable } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { type ContextRequest, linearizable } from '../../common/http/request-context';
import { type AllowedTokens, type Caller, hasAllowedCredential, rejectApiToken } from '../../common/caller';
import { pointerOf } from '@config-guardian/values';
import { reject, Rejected } from '../../common/problems/rejected';
import { commandIdOf } from '../../common/http/middleware/context.middleware';
import { parseReadConsistency, readParameters, rejectUnknownParameters } from '../../common/http/read-query';
import type { Permission, PermissionSubject } from '../../storage/consensus/command';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { AdminAuthentication, type Credential, isApiTokenCredential } from './admin-authentication';
import { requireActor } from '../users/users.permissions';
import { requireOwnCertificate } from './own-certificate';
import { RouteRulesCache } from './route-rules';
import { UserLimitGuard } from './user-limit.guard';

/**
 * The oldest local state that may authorize a write without a read barrier. The leader sends a heartbeat every 100 ms,
 * so an older state suggests that the leader is gone, which the barrier then reports.
 */
const maxStateAgeMs = 250;

/**
 * Authenticates and authorizes every request to the admin API. A token without a valid signature is rejected
 * immediately. Other requests wait for the read barrier and are authorized against the resulting state, so role
 * changes take effect immediately.
 *
 * A write with an API token that `apply` authorizes again skips the barrier if the local state already permits it. The
 * guard never denies a permission without first waiting for the barrier.
 */
@Injectable()
export class AccessGuard implements CanActivate {
  readonly #isRateLimited: boolean;
  readonly #routes: RouteRulesCache;

  constructor(
    reflector: Reflector,
    private readonly consensus: ConsensusService,
    private readonly authentication: AdminAuthentication,
    private readonly userLimit: UserLimitGuard,
    @Inject(SETTINGS) { rateLimitAdmin }: Pick<Settings, 'rateLimitAdmin'>,
  ) {
    this.#isRateLimited = rateLimitAdmin !== null;
    this.#routes = new RouteRulesCache(reflector);
  }

  async canActivate(execution: ExecutionContext): Promise<boolean> {
    const { isPublic, permission, isWrite, isCheckedAgainOnApply, allowsApiTokens, takesQuery, takesBody } =
      this.#routes.of(execution);
    if (isPublic) return true;
    if (!permission)
      throw new Error(`${execution.getClass().name}.${execution.getHandler().name} declares no permission`);
    const request = execution.switchToHttp().getRequest<ContextRequest>();
    const { context } = request;
    // Writes take no consistency parameters, because they are evaluated at their position in the log.
    if (!takesQuery) rejectUnknownParameters(request, isWrite ? noParameters : readParameters);
    const consistency = isWrite ? linearizable : parseReadConsistency(request);
    const subject = { projectId: request.query['projectId'], ...request.params };
    const credential = await this.authentication.verify(request);
    // An unconfirmed request skips the barrier below.
    context.isUnconfirmed =
      isCheckedAgainOnApply &&
      canApplyCheckAll(context) &&
      this.#isAllowedByRecentState(credential, permission, subject);
    // A session or API token that this node does not know may have just been created on another node, so catch up and
    // look again. An unknown caller is rejected here, before it can cause a 503 by asking for a consistency that no node has.
    const hasCustomConsistency = consistency.level === 'local' || consistency.minIndex !== null;
    if (hasCustomConsistency && !this.authentication.isKnown(credential)) {
      await this.consensus.barrier(linearizable, context.deadline);
      this.authentication.requireCaller(credential);
    }
    if (!context.isUnconfirmed) await this.consensus.barrier(consistency, context.deadline);
    context.stateIndex = () => this.consensus.appliedIndex;
    if (consistency.level === 'local') context.stateAgeMs = () => this.consensus.stateAgeMs;

    const caller = this.#admitCaller(request, credential, takesBody);
    if (this.#isRateLimited) await this.userLimit.canActivate(execution);
    requireAllowedCredential(caller, allowsApiTokens);
    if (context.idempotencyKey !== null) {
      context.commandId = commandIdOf(caller.token?.tokenId ?? String(caller.actorId), context.idempotencyKey);
      // A retried request gets its original result, even if that change removed the caller's permission.
      if (this.consensus.findStoredOutcome(context)) return true;
    }
    this.consensus.checkPermission(permission, caller, subject);
    return true;
  }

  /** Identifies the caller, and only then reports errors in the body. */
  #admitCaller(request: ContextRequest, credential: Credential, takesBody: boolean): Caller {
    const { context } = request;
    const caller = this.authentication.requireCaller(credential);
    if (context.certifiedEmails) requireOwnCertificate(context, requireActor(this.consensus.state, caller).email);
    if (context.bodyRejection) throw context.bodyRejection;
    if (!takesBody) rejectUnexpectedBody(request.body);
    // The rate limit and the handler read the caller from the context.
    Object.assign(context, caller);
    context.sessionId = 'familyId' in credential ? credential.familyId : null;
    return caller;
  }

  #isAllowedByRecentState(credential: Credential, permission: Permission, subject: PermissionSubject): boolean {
    // `apply` checks users, roles and API tokens, but not whether a session has ended.
    if (!isApiTokenCredential(credential) || this.consensus.stateAgeMs > maxStateAgeMs) return false;
    try {
      this.consensus.checkPermission(permission, this.authentication.requireCaller(credential), subject);
      return true;
    } catch (error) {
      if (error instanceof Rejected) return false;
      throw error;
    }
  }
}

/** `apply` checks users and roles, but not the email address in a client certificate, or If-None-Match. */
const canApplyCheckAll = ({ certifiedEmails, ifNoneMatch }: ContextRequest['context']): boolean =>
  certifiedEmails === undefined && ifNoneMatch === null;

function requireAllowedCredential(caller: Caller, allowed: AllowedTokens | undefined): void {
  // The permission check that follows rejects an audit token, unless the route's rule names its scope.
  if (caller.token?.scope === 'audit' || hasAllowedCredential(caller, allowed)) return;
  if (allowed !== 'manage') rejectApiToken();
  reject(
    'forbidden',
    'This API token cannot do this. Log in as a user, or use a manage token: cg token create NAME --manage',
  );
}

const noParameters: ReadonlySet<string> = new Set();

/**
 * Rejects a body on a route that does not read one, so that the caller does not assume it had an effect. An empty
 * object is accepted, because some clients always send one.
 */
function rejectUnexpectedBody(body: unknown): void {
  if (body === undefined) return;
  if (typeof body !== 'object' || body === null || Array.isArray(body))
    reject('validation-failed', { errors: [{ pointer: '', message: 'is not allowed on this route' }] });
  const errors = Object.keys(body).map((name) => ({ pointer: pointerOf([name]), message: 'is not recognized' }));
  if (errors.length > 0) reject('validation-failed', { errors });
}
