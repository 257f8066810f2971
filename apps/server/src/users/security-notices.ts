import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import type { Circuit } from '../common/resilience/circuit';
import { Circuits } from '../common/resilience/circuits';
import { inSpan, tracing } from '../common/tracing';

export interface SecurityNotice {
  readonly kind: 'password-changed' | 'email-changed' | 'refresh-token-reused' | 'password-used' | 'account-suspended';
  readonly userId: string;
  /** The address for the message: the one before the change. */
  readonly email: string;
  /** The actor; null if unknown. */
  readonly actorId: string | null;
  readonly requestId: string;
}

const timeoutMs = 5_000;
/** About a minute and a half in all. */
const attempts = 12;

/** Reports changes of logins to a service that can inform the users. Config Guardian itself sends no messages. */
@Injectable()
export class SecurityNotices {
  readonly #url: string | null;
  readonly #circuit: Circuit | undefined;

  constructor(
    @Inject(ENVIRONMENT) { securityNoticesUrl }: Pick<Environment, 'securityNoticesUrl'>,
    circuits: Circuits,
    private readonly logger: PinoLogger,
  ) {
    this.#url = securityNoticesUrl;
    if (securityNoticesUrl === null) return;
    const bounds = { restMs: [1_000, 60_000], atOnce: 4, waiting: 256 } as const;
    this.#circuit = circuits.add({ to: 'notices', use: 'tell', timeoutMs, attempts, failures: attempts, ...bounds });
  }

  /** Does not wait: the change is made whether the user can be informed or not. */
  send(notice: SecurityNotice): void {
    const url = this.#url;
    if (url === null || !this.#circuit) return;
    const body = JSON.stringify({ ...notice, at: new Date().toISOString() });
    this.#circuit
      .run(() => inSpan('POST notice', { 'http.request.method': 'POST' }, () => post(url, body)))
      .catch((error: unknown) => {
        const { kind, userId, requestId } = notice;
        const reason = error instanceof Error ? error.message : String(error);
        this.logger.warn(
          { kind, userId, reqId: requestId, reason },
          'a user could not be told of a change to the login',
        );
      });
  }
}

async function post(url: string, body: string): Promise<void> {
  const traceparent = tracing()?.traceparent();
  const headers = { 'Content-Type': 'application/json', ...(traceparent !== undefined && { traceparent }) };
  const answer = await fetch(url, { method: 'POST', headers, body, redirect: 'error' });
  await answer.body?.cancel();
  if (!answer.ok) throw new Error(`the answer was ${answer.status}`);
}
