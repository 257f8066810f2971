import { Inject, Injectable } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { fetchOutbound } from '../../common/http/outbound-proxy';
import type { ProxySettings } from '../../common/settings/proxy-settings';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import type { Circuit } from '../../common/resilience/circuit';
import { Circuits } from '../../common/resilience/circuits';
import { inSpan, tracing } from '../../common/tracing';

export interface SecurityNotice {
  /** `password-used` reports a password login while PASSWORD_LOGIN restricts such logins to administrators. */
  readonly kind: 'password-changed' | 'email-changed' | 'refresh-token-reused' | 'password-used' | 'account-suspended';
  readonly userId: string;
  /** The address to notify. After an email change, this is the previous address. */
  readonly email: string;
  /** The user who made the change, or null if unknown. */
  readonly actorId: string | null;
  readonly requestId: string;
}

const timeoutMs = 5_000;
/** The retries take about 90 seconds in total. */
const maxAttempts = 12;

/**
 * Posts security events to an external service that can notify the user. Config Guardian does not send email itself.
 */
@Injectable()
export class SecurityNotices {
  readonly #circuit: Circuit | undefined;

  constructor(
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'securityNoticesUrl'> & ProxySettings,
    circuits: Circuits,
    private readonly logger: PinoLogger,
  ) {
    if (settings.securityNoticesUrl === null) return;
    const circuitLimits = { cooldownMs: [1_000, 60_000], maxConcurrent: 4, maxQueued: 256 } as const;
    this.#circuit = circuits.add({
      to: 'notices',
      use: 'tell',
      timeoutMs,
      attempts: maxAttempts,
      failures: maxAttempts,
      ...circuitLimits,
    });
  }

  /** Returns immediately, because the change applies whether or not the user can be notified. */
  send(notice: SecurityNotice): void {
    const url = this.settings.securityNoticesUrl;
    if (url === null || !this.#circuit) return;
    const body = JSON.stringify({ ...notice, at: new Date().toISOString() });
    this.#circuit
      .run(() => inSpan('POST notice', { 'http.request.method': 'POST' }, () => post(url, body, this.settings)))
      .catch((error: unknown) => {
        const { kind, userId, requestId } = notice;
        const reason = error instanceof Error ? error.message : String(error);
        this.logger.warn({ kind, userId, reqId: requestId, reason }, 'could not send a security notice');
      });
  }
}

async function post(url: string, body: string, settings: ProxySettings): Promise<void> {
  const traceparent = tracing()?.traceparent();
  const headers = { 'Content-Type': 'application/json', ...(traceparent !== undefined && { traceparent }) };
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetchOutbound(url, { method: 'POST', headers, body, signal }, settings);
  await response.body?.cancel();
  if (!response.ok) throw new Error(`received status ${response.status}`);
}
