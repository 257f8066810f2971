import { Injectable } from '@nestjs/common';
import { TokenExpiredError } from '@nestjs/jwt';
import type { Request } from 'express';
import type { Caller } from '../../common/caller';
import { type ContextRequest, linearizable } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { refreshFamilies } from '../users/refresh-families.table';
import { requireActor } from '../users/users.permissions';
import { bearerToken, JwtStrategy, unknownSecretMessage } from './jwt.strategy';
import { hashApiToken, isApiToken } from './api-token';
import { runStrategy } from './run-strategy';
import { type VerifiedToken, VerifiedTokenCache } from './verified-tokens';

/** An API token is opaque. Its owner is looked up in the replicated state by hash. */
export interface ApiTokenCredential {
  readonly apiTokenHash: string;
}

/** The credential in the Authorization header: an access token with a valid signature, or an API token. */
export type Credential = VerifiedToken | ApiTokenCredential;

export const isApiTokenCredential = (credential: Credential): credential is ApiTokenCredential =>
  'apiTokenHash' in credential;

/** Authenticates requests to the admin API. */
@Injectable()
export class AdminAuthentication {
  readonly #verifiedTokens = new VerifiedTokenCache();
  #tokenUsedListener: (tokenId: string) => void = () => undefined;

  constructor(
    private readonly strategy: JwtStrategy,
    private readonly consensus: ConsensusService,
  ) {}

  /** Calls the listener whenever an API token is accepted, possibly several times per request. */
  onTokenUsed(listener: (tokenId: string) => void): void {
    this.#tokenUsedListener = listener;
  }

  /**
   * Runs the checks that need no state: an access token's signature and claims, or an API token's format. Rejects with
   * `unauthenticated` or `token-expired`.
   */
  async verify(request: Request): Promise<Credential> {
    const token = bearerToken(request);
    if (token !== null && isApiToken(token)) return { apiTokenHash: hashApiToken(token) };
    const { authorization = '' } = request.headers;
    return this.#verifiedTokens.find(authorization) ?? (await this.#verify(request, authorization));
  }

  /** Resolves the credential to its user in the current state. An access token also requires its session to exist. */
  requireCaller(credential: Credential): Caller {
    if (!isApiTokenCredential(credential)) {
      const { id } = requireActor(this.consensus.state, { actorId: credential.userId });
      if (!this.isKnown(credential)) reject('unauthenticated', 'This session has ended. Log in again.');
      return { actorId: id };
    }
    const caller = this.consensus.callerForToken(credential.apiTokenHash);
    if (caller.token) this.#tokenUsedListener(caller.token.tokenId);
    return caller;
  }

  /**
   * Returns false if this node does not know the API token, or the access token's session. Either it was revoked, or it
   * was just created on another node.
   */
  isKnown(credential: Credential): boolean {
    if (isApiTokenCredential(credential)) return this.consensus.isTokenKnown(credential.apiTokenHash);
    return this.consensus.state.of(refreshFamilies).get(credential.familyId) !== undefined;
  }

  /**
   * Rejects unknown callers before the request body is read. Waits for the barrier before rejecting, because the caller
   * may have just been created on another node.
   */
  async admit(request: ContextRequest): Promise<void> {
    const credential = await this.verify(request);
    if (!this.isKnown(credential)) await this.consensus.barrier(linearizable, request.context.deadline);
    this.requireCaller(credential);
  }

  async #verify(request: Request, authorization: string): Promise<VerifiedToken> {
    const token = (await runStrategy(this.strategy, request, toRejection)) as VerifiedToken;
    this.#verifiedTokens.add(authorization, token);
    return token;
  }
}

/** Returns true if the token was signed with an unknown secret, for example by a node with different secrets. */
const hasUnknownSignature = (reason: unknown): boolean =>
  reason instanceof Error && [unknownSecretMessage, 'invalid signature'].includes(reason.message);

function toRejection(reason: unknown): Rejected {
  if (reason instanceof TokenExpiredError) return new Rejected('token-expired');
  if (!hasUnknownSignature(reason)) return new Rejected('unauthenticated');
  const detail =
    'The token was signed with a secret that this node does not have. Log in again. If the error keeps ' +
    'recurring, check whether the nodes have different JWT_SECRETS.';
  return new Rejected('unauthenticated', { detail });
}
