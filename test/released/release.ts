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

/** The questions that are asked at the same time. */
const mostAtOnce = 4;

/** On a busy machine a node may be unready for a moment. */
const whenReady = (today: () => Promise<Answer>): Promise<Answer> =>
  eventually('the node is ready', async () => {
    const answer = await today();
    return answer.status === 200 ? answer : undefined;
  });

/** For a node that is to answer at this time as it did, or as another will. */
export const variablesAt = (time: string, secretsKeys?: string): Readonly<Record<string, string>> => ({
  ADMIN_PASSWORD: people.admin.password,
  ...(secretsKeys !== undefined && { SECRETS_KEYS: secretsKeys }),
  NODE_OPTIONS: `--require=${join(__dirname, 'clock.cjs')}`,
  CLOCK_STARTS_AT: time,
  // A busy machine is no reason to refuse a large diff, and the questions come as fast as they are answered.
  REQUEST_TIMEOUT: '10m',
  RATE_LIMIT_ADMIN: '600000',
});

/** What a release stored and answered, and how a node of today is held to it. */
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

  /** For a node that is to answer as the release did. */
  get variables(): Readonly<Record<string, string>> {
    return variablesAt(this.askedAt, this.secretsKeys);
  }

  /** The newest event id that its clients hold. */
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

  /** Into a node that nobody has used. */
  async restoreInto(url: string, backup: Buffer = readFileSync(this.file('backup.gz'))): Promise<void> {
    const restored = await fetch(`${url}/v1/cluster/restore`, {
      method: 'POST',
      headers: { authorization: await logIn(url, 'admin'), 'content-type': 'application/gzip' },
      body: new Uint8Array(backup),
    });
    if (!restored.ok) throw new Error(`the backup is refused: ${await restored.text()}`);
  }

  /** Everything that the node answers otherwise than the release, by what was asked. */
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
   * What a node answers that was restored from the backup. It belongs to a new cluster, which knows no earlier requests
   * or deliveries, and calls no webhooks until they have another secret.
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
