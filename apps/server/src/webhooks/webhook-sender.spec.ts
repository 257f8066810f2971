import type { PinoLogger } from 'nestjs-pino';
import { setImmediate as turn } from 'node:timers/promises';
import { aConsensus, aContext } from '../../../../test/support/storage/consensus';
import { secretsOf } from '../../../../test/support/content/secret-services';
import { aMachineWithMembers } from '../../../../test/support/access/members';
import type { MachineWithLog } from '../../../../test/support/storage/state-machine';
import { newestClusterVersion } from '../common/release';
import type { LeaderTasks } from '../storage/consensus/leader-tasks';
import { createWebhook } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { restoreWebhook } from './commands/restore-webhook.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { updateWebhook } from './commands/update-webhook.command';
import { WebhookBodies } from './webhook-bodies';
import type { HistoryRange, WebhookHistory } from './webhook-history';
import type { WebhookEvent } from './webhook-message';
import { WebhookMessageIds } from './webhook-message-ids';
import type { AttemptResult, WebhookRequests } from './webhook-requests';
import { WebhookSender } from './webhook-sender';
import { WebhookUrls } from './webhook-urls';
import { deliveriesOf } from './webhook.rules';
import { webhooksFeature } from './webhooks.feature';
import { webhookSenders } from './webhooks.table';
import type { StoppedSchedules } from '../changes/change-requests/publishing/stopped-schedules';

const hour = 3_600_000;
const accepted: AttemptResult = { result: '200' };
const aHook = (webhookId: string) => ({
  projectId: 'shop',
  webhookId,
  url: `https://${webhookId}.example.com/`,
  description: null,
  secret: 'whsec_AAAA',
  events: ['config.changed'],
});

/** Builds a sender with a mock history and mock receivers. Nothing is sent over the network. */
function aSender(
  machine: MachineWithLog,
  respond: (url: string) => Promise<AttemptResult>,
  eventLog: WebhookEvent[] = [],
) {
  machine.state.clusterVersion = newestClusterVersion;
  const { consensus, events } = aConsensus(machine);
  const sent: { readonly url: string; readonly headers: Readonly<Record<string, string>> }[] = [];
  const history = {
    findEvents: (_scope: unknown, { index: at }: WebhookEvent) =>
      Promise.resolve(eventLog.filter(({ index }) => index === at)),
    read: (ranges: readonly HistoryRange[]) =>
      Promise.resolve(
        ranges.map(({ after, upTo }) => ({
          events: eventLog.filter(({ index }) => index > after && index <= upTo),
          upTo,
        })),
      ),
  } as Partial<WebhookHistory> as WebhookHistory;
  const requests = {
    post: (url: string, headers: Readonly<Record<string, string>>) => {
      sent.push({ url, headers });
      return respond(url);
    },
  } as unknown as WebhookRequests;
  const tasks = { register: () => undefined, wake: () => undefined } as unknown as LeaderTasks;
  const ids = new WebhookMessageIds(consensus);
  const bodies = new WebhookBodies(consensus, {} as StoppedSchedules, { publicUrl: null });
  const urls = new WebhookUrls(consensus, tasks, secretsOf(consensus, events).keyring);
  const sender = new WebhookSender(consensus, tasks, events, history, requests, ids, bodies, urls, {} as PinoLogger);
  sender.onModuleInit();
  /** Appends this many log entries, each with a config change event. */
  const change = (count: number): void => {
    for (let n = 0; n < count; n += 1) {
      machine.append(createWebhook, { ...aHook('-'), projectId: 'nothing' });
      const at = new Date().toISOString();
      eventLog.push({ type: 'config.changed', index: machine.index, at, actorId: null, projectId: 'shop' });
    }
  };
  const round = async (): Promise<void> => {
    await sender.perform();
    for (let turns = 0; turns < 20 * eventLog.length + 20; turns += 1) await turn();
  };
  const sentTo = (webhookId: string): number => sent.filter(({ url }) => url === aHook(webhookId).url).length;
  return { consensus, sender, sent, sentTo, change, round, eventLog };
}

const asAdam = { actor: 'adam' };

describe('WebhookSender', () => {
  it('delivers to all other webhooks within one round while one receiver hangs', async () => {
    const machine = aMachineWithMembers(webhooksFeature);
    const others = Array.from({ length: 9 }, (_, n) => `hook-${n}`);
    for (const webhookId of ['hangs', ...others]) machine.run(createWebhook, aHook(webhookId), asAdam);
    const never = new Promise<AttemptResult>(() => undefined);
    const { sentTo, change, round } = aSender(machine, (url) =>
      url.includes('hangs') ? never : Promise.resolve(accepted),
    );
    for (let rounds = 1; rounds <= 5; rounds += 1) {
      change(20);
      await round();
      expect(others.map(sentTo)).toEqual(others.map(() => 20 * rounds));
      expect(sentTo('hangs')).toBe(1);
    }
  });

  it('records progress immediately, then every ten seconds, and only if there is any', async () => {
    const machine = aMachineWithMembers(webhooksFeature);
    machine.run(createWebhook, aHook('hook'), asAdam);
    const { change, round, sentTo } = aSender(machine, () => Promise.resolve(accepted));
    const recordedCount = () => deliveriesOf(machine.state, 'hook').length;
    change(3);
    await round();
    expect([sentTo('hook'), recordedCount()]).toEqual([3, 0]);
    await round();
    expect(recordedCount()).toBe(3);
    change(3);
    const { index } = machine;
    await round();
    await round();
    expect([sentTo('hook'), recordedCount(), machine.index]).toEqual([6, 3, index]);
    const clock = jest.spyOn(performance, 'now').mockReturnValue(performance.now() + 10_000);
    await round();
    clock.mockRestore();
    expect(recordedCount()).toBe(6);
    expect(machine.state.of(webhookSenders).get('hook')).toMatchObject({ position: index });
  });

  it('records within two seconds that a webhook has started or stopped failing', async () => {
    const machine = aMachineWithMembers(webhooksFeature);
    machine.run(createWebhook, aHook('hook'), asAdam);
    let result = '200';
    const { change, round } = aSender(machine, () => Promise.resolve({ result }));
    const clock = jest.spyOn(performance, 'now').mockReturnValue(0);
    const recordedFailures = [];
    for (result of ['200', '500', '200']) {
      change(1);
      await round();
      clock.mockReturnValue(performance.now() + 2_000);
      await round();
      recordedFailures.push(machine.state.of(webhookSenders).get('hook')?.failingSince);
    }
    clock.mockRestore();
    expect(recordedFailures).toEqual([null, expect.any(String), null]);
  });

  it('records a Retry-After pause immediately, for the next leader', async () => {
    const machine = aMachineWithMembers(webhooksFeature);
    machine.run(createWebhook, aHook('hook'), asAdam);
    const busy = () => Promise.resolve({ result: '429', pauseMs: hour });
    const first = aSender(machine, busy);
    first.change(1);
    await first.round();
    await first.round();
    first.change(1);
    await first.round();
    const next = aSender(machine, busy, first.eventLog);
    next.change(1);
    await next.round();
    expect([first.sentTo('hook'), next.sentTo('hook')]).toEqual([1, 0]);
    machine.run(updateWebhook, { projectId: 'shop', webhookId: 'hook', enabled: true, ifMatch: null }, asAdam);
    await next.round();
    expect(next.sentTo('hook')).toBe(1);
  });

  it('sends a restored webhook only the events after its restore', async () => {
    const machine = aMachineWithMembers(webhooksFeature);
    machine.run(createWebhook, aHook('hook'), asAdam);
    const waiting: (() => void)[] = [];
    const { consensus, change, round, sentTo, sender } = aSender(
      machine,
      () => new Promise((resolve) => waiting.push(() => resolve(accepted))),
    );
    change(3);
    await round();
    // The first delivery is in flight, and the others are queued behind it.
    expect([sentTo('hook'), waiting.length]).toEqual([1, 1]);
    const target = { projectId: 'shop', webhookId: 'hook' };
    machine.run(deleteWebhook, { ...target, ifMatch: null }, { ...asAdam, at: Date.now() });
    change(2);
    await consensus.execute(restoreWebhook, target, aContext({ actorId: 'adam' }));
    waiting.pop()?.();
    for (let rounds = 0; rounds < 3; rounds += 1) await round();
    expect(sentTo('hook')).toBe(1);
    change(1);
    await round();
    expect([sentTo('hook'), sender.failingCount]).toEqual([2, 0]);
  });

  it.each([
    [23, 2],
    [25, 1],
  ])('%i hours after a rotation, signs with %i secret(s)', async (hours, signatures) => {
    const machine = aMachineWithMembers(webhooksFeature);
    const at = Date.now() - hours * hour;
    machine.run(createWebhook, aHook('hook'), { ...asAdam, at });
    machine.run(
      rotateWebhookSecret,
      { projectId: 'shop', webhookId: 'hook', secret: 'whsec_BBBB', ifMatch: null },
      { ...asAdam, at },
    );
    const { change, round, sent } = aSender(machine, () => Promise.resolve(accepted));
    change(1);
    await round();
    expect(sent[0]?.headers['webhook-signature']?.split(' ')).toHaveLength(signatures);
  });
});
