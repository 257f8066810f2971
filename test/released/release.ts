import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/eventually';
import { decompress, unpackDirectory } from './archive';
import { answerDifferences } from './compare-answers';
import type { Answer, Answered, KeptAnswers, Tokens } from './questions';
import { ask, logInAll } from './questions';
import { logIn, people } from './people';
import type { PendingChange } from './story/change-requests';
import type { SsoCredentials } from './story/sso';
import type { ToldWebhook } from './story/webhooks';

/** The number of requests replayed concurrently. */
const mostAtOnce = 4;

/** On a busy machine the node may briefly be unready. */
const whenReady = (today: () => Promise<Answer>): Promise<Answer> =>
  eventually('the node is ready', async () => {
    const answer = await today();
    return answer.status === 200 ? answer : undefined;
  });

/** The environment for a node whose clock starts at this time, for recording or replaying. */
export const variablesAt = (time: string, secretsKeys?: string): Readonly<Record<string, string>> => ({
  ADMIN_PASSWORD: people.admin.password,
  ...(secretsKeys !== undefined && { SECRETS_KEYS: secretsKeys }),
  NODE_OPTIONS: `--require=${join(__dirname, 'clock.cjs')}`,
  CLOCK_STARTS_AT: time,
  // A large diff must not time out on a busy machine, and the requests are sent as fast as possible.
  REQUEST_TIMEOUT: '10m',
  RATE_LIMIT_ADMIN: '600000',
});

/** The recorded data and responses of a release, and the checks of a current node against them. */
export class Release {
  readonly answers: readonly Answered[];
  readonly webhooks: readonly ToldWebhook[];
  readonly pendingChanges: readonly PendingChange[];
  readonly sso: SsoCredentials | undefined;
  readonly askedAt: string;
  readonly secretsKeys: string | undefined;

  constructor(readonly name: string) {
    const kept = JSON.parse(decompress(readFileSync(this.file('answers.json.br'))).toString()) as KeptAnswers;
    this.answers = kept.answers;
    this.webhooks = kept.webhooks ?? [];
    this.pendingChanges = kept.pendingChanges ?? [];
    this.sso = kept.sso;
    this.askedAt = kept.askedAt;
    this.secretsKeys = kept.secretsKeys;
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
  async changedAnswers(url: string, asked = this.answers, tokens?: Tokens): Promise<object> {
    const known = tokens ?? (await logInAll(url));
    const changed: Record<string, readonly string[]> = {};
    const waiting = asked.values();
    const askRest = async (): Promise<void> => {
      for (const answer of waiting) {
        const today = () => ask(url, answer, known);
        const differences = answerDifferences(answer, await (answer.path === '/ready' ? whenReady(today) : today()));
        if (differences.length > 0) changed[`${answer.as ?? 'by key'} ${answer.path}`] = differences;
      }
    };
    await Promise.all(Array.from({ length: mostAtOnce }, askRest));
    return changed;
  }

  /**
   * The expected responses of a node restored from the backup. It belongs to a new cluster, which has no idempotency
   * records or deliveries, and whose webhooks are disabled until their secrets are rotated.
   */
  get answersOfBackup(): readonly Answered[] {
    return this.answers
      .filter(({ path, headers }) => path !== '/v1/cluster' && headers?.['idempotency-key'] === undefined)
      .filter(({ path }) => !path.includes('/deliveries/'))
      .map((answer) => (answer.status === 200 ? { ...answer, text: textOfBackup(answer) } : answer));
  }
}

function textOfBackup({ path, text }: Answered): string {
  if (/\/deliveries\b/.test(path)) return JSON.stringify({ items: [], nextCursor: null });
  if (!/\/webhooks\b/.test(path)) return text;
  return JSON.stringify(JSON.parse(text), (_name, value: unknown) => (isWebhook(value) ? silent(value) : value));
}

interface Webhook {
  readonly disabledReason: string | null;
}
const isWebhook = (value: unknown): value is Webhook =>
  typeof value === 'object' && value !== null && 'disabledReason' in value;

const silent = (webhook: Webhook): Webhook => ({
  ...webhook,
  ...{ enabled: false, disabledReason: webhook.disabledReason ?? 'restored', failingSince: null },
});
