// Probes the agent's service. The service is live if `--health` passes, and ready if `--ready` passes too.
import { get as httpGet } from 'node:http';
import { get as httpsGet } from 'node:https';
import { formatSeconds } from './delays';
import type { HealthSettings } from './settings/agent-settings';

/** An error is a code such as `ECONNREFUSED`, or `HTTP 503`. The probe is good if it has none. */
export interface Probe {
  /** The `performance.now()` time at which the probe began. */
  readonly startedAt: number;
  /** Why the service is not live. */
  readonly error?: string | undefined;
  /** Why `--ready` has failed. */
  readonly readyError?: string | undefined;
}

const probeTimeoutMs = 2_000;
/** An SDK in the service would otherwise count the probes as requests that have tried a change. */
const probeHeaders = { 'User-Agent': 'HealthCheck/1 (cg agent)' };

/** Docker's port proxy accepts a connection to a closed port, and then resets it. */
export const isPortClosed = (error: string): boolean => error === 'ECONNREFUSED' || error === 'ECONNRESET';

export const isGood = ({ error, readyError }: Probe): boolean => error === undefined && readyError === undefined;

/** Whether the service has responded, but not with success. */
export const hasErrorStatus = ({ error, readyError }: Probe): boolean =>
  (error ?? readyError)?.startsWith('HTTP ') ?? false;

export async function probeService({ url, readyUrl }: Pick<HealthSettings, 'url' | 'readyUrl'>): Promise<Probe> {
  const startedAt = performance.now();
  const [error, readyError] = await Promise.all([url && findError(url), readyUrl && findError(readyUrl)]);
  // Without `--health`, only a closed port shows that the service is down. All instances can be unready together, for
  // example while their database is unavailable, and must still restart in turns.
  const isDown = url === undefined && readyError !== undefined && isPortClosed(readyError);
  return { startedAt, error: isDown ? readyError : error, readyError };
}

/** As in a Kubernetes probe, 200 to 399 is good. */
function findError(url: string): Promise<string | undefined> {
  const get = new URL(url).protocol === 'https:' ? httpsGet : httpGet;
  const signal = AbortSignal.timeout(probeTimeoutMs);
  return new Promise((resolve) => {
    get(url, { agent: false, headers: probeHeaders, signal }, (response) => {
      const { statusCode = 0 } = response.on('error', () => undefined).resume();
      resolve(statusCode >= 200 && statusCode < 400 ? undefined : `HTTP ${statusCode}`);
    }).on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(signal.aborted ? `no response within ${formatSeconds(probeTimeoutMs)}` : (code ?? 'no response')),
    );
  });
}
