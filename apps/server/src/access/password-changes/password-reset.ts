import { Inject, Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { randomBytes, randomUUID } from 'node:crypto';
import { PinoLogger } from 'nestjs-pino';
import { Deadline } from '../../common/deadline';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { serveLocalSocket } from '../../common/local-socket';
import { describeErrors, reject, Rejected, type RejectionCode } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { tokens } from '../tokens/tokens.table';
import { resetPassword } from '../users/commands/reset-password.command';
import { unlinkUser } from '../users/commands/unlink-user.command';
import { PasswordRules } from '../users/password-rules';
import { PasswordHasher } from '../users/password-hasher';
import { SecurityNotices } from '../users/security-notices';
import type { UserEntity } from '../users/user.entity';
import { normalizeEmail } from '../users/user.rules';
import { users } from '../users/users.table';
import { resetPasswordAndRevokeTokens } from './commands/change-password-and-revoke-tokens.command';

export interface PasswordResetRequest {
  /** Null selects the only administrator. */
  readonly email: string | null;
  /** Null generates a password. */
  readonly password: string | null;
  readonly revokeTokens: boolean;
}

export interface CompletedReset {
  readonly email: string;
  readonly isAdmin: boolean;
  readonly generated: string | null;
  /** The names of the API tokens that the user still has. */
  readonly keptTokens: readonly string[];
}

export type PasswordResetResponse =
  | CompletedReset
  | { readonly code: RejectionCode | 'internal'; readonly detail: string };

const timeoutMs = 15_000;
const maxListedAdmins = 20;

/**
 * Implements `reset-password`. The old password is not required, because anyone who can read DATA_DIR already has the
 * secret that signs access tokens. Requests arrive on a Unix socket in DATA_DIR, never over the network.
 */
@Injectable()
export class PasswordReset implements OnApplicationBootstrap, OnModuleDestroy {
  #closeSocket: () => void = () => undefined;

  constructor(
    private readonly node: ConsensusNode,
    private readonly consensus: ConsensusService,
    private readonly rules: PasswordRules,
    private readonly hasher: PasswordHasher,
    private readonly notices: SecurityNotices,
    private readonly readiness: Readiness,
    private readonly logger: PinoLogger,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  async onApplicationBootstrap(): Promise<void> {
    await this.#listen().catch(() => void this.#listenOnceStarted());
  }

  async #listen(): Promise<void> {
    this.#closeSocket = await serveLocalSocket(this.settings.dataDir, (request) => this.#handleRequest(request));
  }

  /**
   * Tries to listen again after startup, because a previous process may have still been using the socket. If that
   * process keeps the data directory, this node fails to start and reports the conflict itself.
   */
  async #listenOnceStarted(): Promise<void> {
    const isStarted = await this.node.started.then(
      () => true,
      () => false,
    );
    if (!isStarted) return;
    // Some file systems do not support sockets. The node keeps serving anyway.
    await this.#listen().catch((error: Error) =>
      this.logger.warn(`reset-password cannot reach this node: ${error.message}`),
    );
  }

  onModuleDestroy(): void {
    this.#closeSocket();
  }

  async #handleRequest(request: string): Promise<string> {
    return JSON.stringify(await this.reset(JSON.parse(request) as PasswordResetRequest).catch(toErrorResponse));
  }

  async reset({ email, password, revokeTokens }: PasswordResetRequest): Promise<PasswordResetResponse> {
    if (this.readiness.reason !== null) reject('not-ready', this.readiness.reason);
    const deadline = Deadline.after(timeoutMs);
    await this.consensus.barrier(linearizable, deadline);
    const user = this.#findUser(email);
    const { id: userId, isAdmin } = user;
    if (password !== null) await this.#validatePassword(password, user);
    const newPassword = password ?? randomBytes(18).toString('base64url');
    const passwordHash = await this.hasher.hash(newPassword, deadline);
    const context = this.#createContext(deadline);
    const { nodeId } = this.settings;
    const command = revokeTokens ? resetPasswordAndRevokeTokens : resetPassword;
    const { result } = await this.consensus.execute(command, { userId, passwordHash, nodeId }, context);
    if (result.suspendedAt) await this.consensus.executeAsSystem(unlinkUser, { userId });
    const { actorId, requestId } = context;
    this.notices.send({ kind: 'password-changed', userId, email: user.email, actorId, requestId });
    const keptTokens = Array.from(
      this.consensus.state.withDeleted(tokens).list('byUser', [userId]),
      ({ name }) => name,
    );
    return { email: user.email, isAdmin, generated: password === null ? newPassword : null, keptTokens };
  }

  #findUser(email: string | null): UserEntity {
    const userTable = this.consensus.state.of(users);
    const admins = [...userTable.list('byAdmin', ['true'])];
    if (email === null) {
      const [firstAdmin, secondAdmin] = admins;
      return firstAdmin && !secondAdmin
        ? firstAdmin
        : reject('user-not-found', `Specify an email address. ${formatAdmins(admins)}`);
    }
    const address = normalizeEmail(email);
    return (
      userTable.find('email', address) ??
      reject('user-not-found', `No user has the email address ${address}. ${formatAdmins(admins)}`)
    );
  }

  async #validatePassword(password: string, { email, name }: UserEntity): Promise<void> {
    const { length } = [...password];
    if (length < 8 || length > 128)
      reject('validation-failed', { errors: [{ pointer: '/password', message: 'must have 8 to 128 characters' }] });
    await this.rules.require(password, [email, name]);
  }

  /** The request ID appears in the audit record, so it identifies the node that the request came from. */
  #createContext(deadline: Deadline): RequestContext {
    const id = randomUUID();
    return {
      requestId: `reset-password-on-${this.settings.nodeId}-${id}`,
      commandId: id,
      fingerprint: id,
      actorId: null,
      deadline,
      trace: null,
      idempotencyKey: null,
      ifMatch: null,
      ifNoneMatch: null,
      address: 'localhost',
      apiKeyProjectId: null,
    };
  }
}

function formatAdmins(admins: readonly UserEntity[]): string {
  const listed = admins.slice(0, maxListedAdmins).map(({ email }) => email);
  const rest = admins.length - listed.length;
  return `The administrators are ${listed.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}.`;
}

function toErrorResponse(error: unknown): PasswordResetResponse {
  if (!(error instanceof Rejected)) return { code: 'internal', detail: String(error) };
  const { errors, detail = describeErrors(errors) } = error.detail;
  return { code: error.code, detail: detail ?? error.code };
}
