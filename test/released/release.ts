import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { eventually } from '../support/common/eventually';
import { decompress, unpackDirectory } from './archive';
import { responseDifferences } from './compare-responses';
import {
  logInAll,
  type RecordedExchange,
  type RecordedResponse,
  type Recording,
  sendRequest,
  type Tokens,
} from './recorded-requests';
import { logIn, recordedUsers } from './recorded-users';
import type { PendingChange } from './scenario/change-requests';
import type { PendingRotation } from './scenario/rotations';
import type { SsoCredentials } from './scenario/sso';
import type { SeededWebhook } from './scenario/webhooks';

/** The number of requests replayed concurrently. */
const concurrency = 4;

/** A stop of restarts for which no instance waits ends after 30 s, so the responses that show one are replayed first. */
const showsStop = ({ text }: RecordedExchange): boolean => text.includes('"state":"stopped"');

/** Returns the exchanges that still hold in a later replay. */
export const withoutStops = (exchanges: readonly RecordedExchange[]): readonly RecordedExchange[] =>
  exchanges.filter((exchange) => !showsStop(exchange));

/** On a busy machine the node may briefly be unready. */
const whenReady = (send: () => Promise<RecordedResponse>): Promise<RecordedResponse> =>
  eventually('the node is ready', async () => {
    const exchange = await send();
    return exchange.status === 200 ? exchange : undefined;
  });

/** Up to 0.9.0, a promotion merged no texts by default. The preview of that release needs the option now. */
function withReleasedDefaults(exchange: RecordedExchange): RecordedExchange {
  const isPreview = exchange.path.endsWith('/promotions') && isDeepStrictEqual(exchange.body, { dryRun: true });
  return isPreview ? { ...exchange, body: { dryRun: true, mergeText: false } } : exchange;
}

/** The environment for a node whose clock starts at this time, for recording or replaying. */
export const variablesAt = (time: string, secretsKeys?: string): Readonly<Record<string, string>> => ({
  ADMIN_PASSWORD: recordedUsers.admin.password,
  ...(secretsKeys !== undefined && { SECRETS_KEYS: secretsKeys }),
  NODE_OPTIONS: `--require=${join(__dirname, 'clock.cjs')}`,
  CLOCK_STARTS_AT: time,
  // A large diff must not time out on a busy machine, and the requests are sent as fast as possible.
  REQUEST_TIMEOUT: '10m',
  RATE_LIMIT_ADMIN: '600000',
});

/** The recorded data and responses of a release, and the checks of a current node against them. */
export class Release {
  /** The recorded requests, each with its response. */
  readonly answers: readonly RecordedExchange[];
  readonly webhooks: readonly SeededWebhook[];
  readonly pendingChanges: readonly PendingChange[];
  readonly pendingRotation: PendingRotation | undefined;
  readonly sso: SsoCredentials | undefined;
  /** The node's clock at the time of the recording. */
  readonly askedAt: string;
  readonly secretsKeys: string | undefined;
  readonly activeRollouts: readonly { readonly requestId: string; readonly projectId: string }[];

  constructor(readonly name: string) {
    const recording = JSON.parse(decompress(readFileSync(this.file('answers.json.br'))).toString()) as Recording;
    this.answers = recording.answers;
    this.webhooks = recording.webhooks ?? [];
    this.pendingChanges = recording.pendingChanges ?? [];
    this.pendingRotation = recording.pendingRotation;
    this.sso = recording.sso;
    this.askedAt = recording.askedAt;
    this.secretsKeys = recording.secretsKeys;
    const active = this.answers.find(({ path }) => path === '/v1/rollouts?only=active');
    this.activeRollouts = active ? (JSON.parse(active.text) as { items: Release['activeRollouts'] }).items : [];
  }

  /** The environment for a node that replays this recording. */
  get variables(): Readonly<Record<string, string>> {
    return variablesAt(this.askedAt, this.secretsKeys);
  }

  /** The latest event ID that the release's clients have. */
  get lastIndex(): number {
    const cluster = this.answers.find(({ path, status }) => path === '/v1/cluster' && status === 200);
    return (JSON.parse(cluster?.text ?? '') as { appliedIndex: number }).appliedIndex;
  }

  file(name: string): string {
    return join(__dirname, this.name, name);
  }

  unpackTo(dataDir: string): void {
    unpackDirectory(this.file('data-directory.tar.br'), dataDir);
  }

  /** Restores the backup into an empty node. */
  async restoreInto(url: string, backup: Buffer = readFileSync(this.file('backup.gz'))): Promise<void> {
    const restored = await fetch(`${url}/v1/cluster/restore`, {
      method: 'POST',
      headers: { authorization: await logIn(url, 'admin'), 'content-type': 'application/gzip' },
      body: new Uint8Array(backup),
    });
    if (!restored.ok) throw new Error(`the backup was rejected: ${await restored.text()}`);
  }

  /** Replays the requests, and returns the differences from the recorded responses, by request. */
  async changedResponses(url: string, exchanges = this.answers, tokens?: Tokens): Promise<object> {
    const userTokens = tokens ?? (await logInAll(url));
    const changed: Record<string, readonly string[]> = {};
    const queue = [...exchanges.filter(showsStop), ...withoutStops(exchanges)].values();
    const replayQueue = async (): Promise<void> => {
      for (const exchange of queue) {
        const send = () => sendRequest(url, withReleasedDefaults(exchange), userTokens);
        const differences = responseDifferences(
          exchange,
          await (exchange.path === '/ready' ? whenReady(send) : send()),
          this.name.localeCompare('0.4.0', 'en', { numeric: true }) < 0,
        );
        if (differences.length > 0) changed[`${exchange.as ?? 'by key'} ${exchange.path}`] = differences;
      }
    };
    await Promise.all(Array.from({ length: concurrency }, replayQueue));
    return changed;
  }

  /**
   * The expected responses of a node restored from the backup. It belongs to a new cluster, which has no idempotency
   * records or deliveries, and whose webhooks are disabled until their secrets are rotated. The restore also halts
   * active rollouts, so responses that show one are left out.
   */
  get exchangesAfterRestore(): readonly RecordedExchange[] {
    const showsActiveRollout = ({ path, text }: RecordedExchange): boolean =>
      this.activeRollouts.some(
        ({ requestId, projectId }) =>
          (/^\/v1\/(requests|rollouts)/.test(path) && text.includes(requestId)) ||
          path.startsWith(`/v1/projects/${projectId}/values`) ||
          path.endsWith('waitingFor=me'),
      );
    return this.answers
      .filter((exchange) => !showsActiveRollout(exchange))
      .filter(({ path, headers }) => path !== '/v1/cluster' && headers?.['idempotency-key'] === undefined)
      .filter(({ path }) => !path.includes('/deliveries/'))
      .map((exchange) => (exchange.status === 200 ? { ...exchange, text: textAfterRestore(exchange) } : exchange));
  }
}

function textAfterRestore({ path, text }: RecordedExchange): string {
  // A node with an external PostgreSQL cannot inspect the database's volume.
  if (path === '/metrics') return text.replace(/^# TYPE config_guardian_database_volume_.*/gm, '');
  if (/\/deliveries\b/.test(path)) return JSON.stringify({ items: [], nextCursor: null });
  if (!/\/webhooks\b/.test(path)) return text;
  return JSON.stringify(JSON.parse(text), (_name, value: unknown) => (isWebhook(value) ? asRestored(value) : value));
}

interface Webhook {
  readonly disabledReason: string | null;
}
const isWebhook = (value: unknown): value is Webhook =>
  typeof value === 'object' && value !== null && 'disabledReason' in value;

const asRestored = (webhook: Webhook): object => ({
  ...webhook,
  enabled: false,
  disabledReason: webhook.disabledReason ?? 'restored',
  failingSince: null,
});
