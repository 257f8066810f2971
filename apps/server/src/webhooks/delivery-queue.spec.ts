import * as fc from 'fast-check';
import { setImmediate as turn } from 'node:timers/promises';
import type { WebhookProgress } from './commands/record-webhook-progress.command';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import type { EventBatch } from './events/event-batch';
import { type DeliveryContext, DeliveryQueue } from './delivery-queue';
import type { WebhookEvent } from './webhook-message';
import { maxPendingDeliveries } from './webhook.rules';

const [second, minute, hour] = [1_000, 60_000, 3_600_000];
const startTime = Date.UTC(2026, 5, 1);
const batchSize = 50;

/** A test harness with a growing event history, a mock receiver and a manual clock. */
class Receiver {
  now = startTime;
  lastIndex = 0;
  result: (index: number) => string | Promise<string> = () => '200';
  /** The Retry-After that the receiver sends with a 429. */
  pauseMs = minute;
  readonly attempts: { readonly index: number; readonly at: number }[] = [];
  readonly accepted = new Set<number>();
  readonly pruned = new Set<number>();
  /** The progress recorded in the log, which the next leader starts from. */
  stored: Pick<WebhookProgress, 'position' | 'failingSince' | 'pausedUntil'> = { position: 0, failingSince: null };
  readonly rows = new Map<number, WebhookDeliveryEntity>();
  #queue = this.#open();

  get queue(): DeliveryQueue {
    return this.#queue;
  }

  get indexes(): readonly number[] {
    return this.attempts.map(({ index }) => index);
  }

  /** Runs one round of the leader's task, and lets the resulting work settle. */
  async round(): Promise<void> {
    const queue = this.#queue;
    queue.sendDue();
    this.#feed(queue);
    for (let turns = 0; turns < 5; turns += 1) await turn();
  }

  async roundAfter(ms: number): Promise<void> {
    this.now += ms;
    await this.round();
  }

  /** Records the progress, as applying the command would. */
  recordProgress(): WebhookProgress | undefined {
    const progress = this.#queue.progress();
    if (!progress) return undefined;
    const { position, failingSince, pausedUntil, deliveries } = progress;
    this.stored = { position: Math.max(position, this.stored.position), failingSince, pausedUntil };
    for (const delivery of deliveries)
      this.rows.set(delivery.index, { ...delivery, webhookId: 'hook', modIndex: position });
    this.#queue.markRecorded(progress);
    return progress;
  }

  /** Simulates a leader change, which loses everything that is not in the log. */
  failOver(): void {
    this.#queue = this.#open();
  }

  #open(): DeliveryQueue {
    const context: DeliveryContext = {
      isActive: () => this.#queue === queue,
      eventFor: (event) => event,
      post: async ({ index }) => {
        this.attempts.push({ index, at: this.now });
        const result = await this.result(index);
        if (result === '200') this.accepted.add(index);
        return { result, pauseMs: result === '429' ? this.pauseMs : undefined };
      },
      findEvents: ({ index }) => Promise.resolve(this.pruned.has(index) ? undefined : [eventAt(index)]),
      onNeedsEvents: () => this.#feed(queue),
      now: () => this.now,
      random: () => 0,
    };
    const queue = new DeliveryQueue({ id: 'hook', modIndex: 1 }, this.stored, [...this.rows.values()], context);
    return queue;
  }

  #feed(queue: DeliveryQueue): void {
    const after = queue.nextReadIndex;
    if (after === undefined || after >= this.lastIndex || queue !== this.#queue) return;
    const upTo = Math.min(after + batchSize, this.lastIndex);
    const events = Array.from({ length: upTo - after }, (_, n) => eventAt(after + n + 1));
    queue.receive({ events, upTo } satisfies EventBatch, this.lastIndex);
  }
}

const eventAt = (index: number): WebhookEvent => ({
  type: 'config.changed',
  index,
  at: new Date(startTime).toISOString(),
  actorId: null,
  projectId: 'shop',
});
const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n + 1);

describe('DeliveryQueue', () => {
  it('delivers every event once and in order, across batches', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 175;
    while (receiver.accepted.size < 175) await receiver.round();
    expect(receiver.indexes).toEqual(upTo(175));
    // Only the last hundred first-attempt successes are recorded.
    expect(receiver.recordProgress()).toMatchObject({ position: 175, deliveries: { length: 100 } });
    expect(receiver.recordProgress()).toBeUndefined();
  });

  it('gives up a retry whose event was pruned, and continues with the next', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 2;
    receiver.result = () => '500';
    await receiver.round();
    receiver.pruned.add(1);
    receiver.result = () => '200';
    await receiver.roundAfter(minute);
    expect(receiver.indexes).toEqual([1, 2, 2]);
    expect(receiver.recordProgress()?.deliveries).toMatchObject([
      { index: 1, lastResult: 'pruned', nextAttemptAt: null },
      { index: 2, lastResult: '200', nextAttemptAt: null },
    ]);
  });

  it('retries on the Standard Webhooks schedule without blocking other events', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 1;
    receiver.result = (index) => (index === 1 ? '500' : '200');
    await receiver.round();
    receiver.lastIndex = 2;
    const delays = [
      5 * second,
      5 * minute,
      30 * minute,
      2 * hour,
      5 * hour,
      10 * hour,
      14 * hour,
      20 * hour,
      24 * hour,
    ];
    for (const delay of [...delays, 24 * hour]) {
      const { length } = receiver.attempts;
      await receiver.roundAfter(delay - 1);
      expect(receiver.indexes.slice(length).filter((index) => index === 1)).toEqual([]);
      await receiver.roundAfter(1);
      expect(receiver.indexes.at(-1)).toBe(1);
    }
    expect(receiver.accepted).toEqual(new Set([2]));
    expect(receiver.attempts).toHaveLength(12);
  });

  it('honors Retry-After across a leader change, and then continues in order', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 5;
    receiver.result = (index) => (index === 3 ? '429' : '200');
    await receiver.round();
    expect(receiver.indexes).toEqual([1, 2, 3]);
    expect(receiver.queue.hasNewPause).toBe(true);
    receiver.recordProgress();
    expect(receiver.queue.hasNewPause).toBe(false);
    receiver.lastIndex = 7;
    for (const event of ['round', 'failover', 'round']) {
      if (event === 'failover') receiver.failOver();
      await receiver.roundAfter(19 * second);
    }
    expect(receiver.indexes).toEqual([1, 2, 3]);
    receiver.result = () => '200';
    await receiver.roundAfter(3 * second);
    await receiver.round();
    expect(receiver.indexes).toEqual([1, 2, 3, 3, 4, 5, 6, 7]);
    expect(receiver.attempts[3]?.at).toBeGreaterThanOrEqual(startTime + minute);
  });

  it('keeps the order if the same message is throttled repeatedly, with one attempt per pause', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 3;
    receiver.result = () => '429';
    for (let minutes = 0; minutes < 5; minutes += 1) {
      await receiver.round();
      await receiver.round();
      await receiver.roundAfter(minute);
    }
    expect(receiver.indexes).toEqual([1, 1, 1, 1, 1, 1]);
    receiver.result = () => '200';
    await receiver.roundAfter(minute);
    await receiver.round();
    expect(receiver.indexes.slice(6)).toEqual([1, 2, 3]);
  });

  it('retries immediately and in order if the webhook is updated during a pause', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 3;
    receiver.pauseMs = 24 * hour;
    receiver.result = () => '429';
    await receiver.round();
    receiver.result = () => '200';
    receiver.queue.resetIfUpdated(2);
    await receiver.round();
    await receiver.round();
    expect(receiver.indexes).toEqual([1, 1, 2, 3]);
  });

  it('disables the webhook after five days without a successful delivery, and no earlier', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 3;
    receiver.result = () => 'timeout';
    await receiver.round();
    for (let days = 0; days < 4.9; days += 0.1) await receiver.roundAfter(2.4 * hour);
    expect(receiver.queue.disableReason).toBeUndefined();
    await receiver.roundAfter(24 * hour);
    expect(receiver.queue.disableReason).toBe('failing');
    const { length } = receiver.attempts;
    await receiver.roundAfter(48 * hour);
    expect(receiver.attempts).toHaveLength(length);
    receiver.queue.resetIfUpdated(2);
    await receiver.round();
    expect([receiver.queue.disableReason, receiver.attempts.length > length]).toEqual([undefined, true]);
  });

  it('disables the webhook immediately on 410', async () => {
    const receiver = new Receiver();
    receiver.lastIndex = 3;
    receiver.result = () => '410';
    await receiver.round();
    expect([receiver.queue.disableReason, receiver.indexes]).toEqual(['gone', [1]]);
  });

  it(`holds only ${maxPendingDeliveries} deliveries and one batch while the receiver is down for a week`, async () => {
    const receiver = new Receiver();
    receiver.result = () => 'ECONNREFUSED';
    const sizes = new Set<number>();
    for (let hours = 0; hours < 7 * 24; hours += 1) {
      receiver.lastIndex += hours === 0 ? 1_000 : 20;
      await receiver.roundAfter(hour);
      receiver.queue.resetIfUpdated(hours);
      receiver.recordProgress();
      sizes.add(receiver.rows.size);
    }
    expect(Math.max(...sizes)).toBe(maxPendingDeliveries);
    expect(receiver.stored.position).toBe(maxPendingDeliveries);
    receiver.result = () => '200';
    for (let rounds = 0; receiver.accepted.size < receiver.lastIndex; rounds += 1) {
      expect(rounds).toBeLessThan(10_000);
      await receiver.roundAfter(hour);
    }
    const first = [...new Set(receiver.indexes)];
    expect(first).toEqual(upTo(receiver.lastIndex));
  });

  it('loses no event if the leader fails at any point, and makes first attempts in order', async () => {
    const step = fc.constantFrom(
      'write',
      'write',
      'round',
      'round',
      'round',
      'record',
      'failover',
      'later',
      'fail',
      'busy',
      'recover',
    );
    const run = async (steps: readonly string[]): Promise<void> => {
      const receiver = new Receiver();
      let isFailing = false;
      let isBusy = false;
      receiver.result = async (index) => {
        // Some responses are slow, so that the leader can fail while one is in flight.
        if (index % 3 === 0) for (let turns = 0; turns < 7; turns += 1) await turn();
        if (isBusy && index % 5 !== 0) return '429';
        return isFailing && index % 4 !== 0 ? '503' : '200';
      };
      for (const action of steps) {
        if (action === 'write') receiver.lastIndex += 7;
        if (action === 'round') await receiver.round();
        if (action === 'record') receiver.recordProgress();
        if (action === 'failover') receiver.failOver();
        if (action === 'later') await receiver.roundAfter(10 * second);
        if (action === 'fail') isFailing = true;
        if (action === 'busy') isBusy = true;
        if (action === 'recover') isFailing = isBusy = false;
      }
      isFailing = isBusy = false;
      for (let rounds = 0; receiver.accepted.size < receiver.lastIndex; rounds += 1) {
        if (rounds > 1_000) throw new Error(`only ${receiver.accepted.size} of ${receiver.lastIndex} arrived`);
        await receiver.roundAfter(hour);
      }
      expect([...new Set(receiver.indexes)]).toEqual(upTo(receiver.lastIndex));
    };
    await fc.assert(fc.property(fc.array(step, { maxLength: 60, size: 'max' }), run), { numRuns: 100 });
  });
});

describe('a log entry with several messages', () => {
  const rollout = { attempt: 1, title: 'Raise', keys: [], stage: 1, stageCount: 2, isUnstaged: false, reason: null };
  const halts = ['a', 'b', 'c'].map((id): WebhookEvent => ({
    ...eventAt(1),
    type: 'rollout.halted',
    rollout: { ...rollout, id },
  }));

  it.each([
    ['continues after a rejected message', { result: '500' }, 'abc', 'abcb'],
    ['stops at a requested pause', { result: '429', pauseMs: minute }, 'ab', 'abbc'],
    ['stops if the receiver does not respond', { result: 'timeout' }, 'ab', 'abbc'],
    ['stops for a receiver that is gone', { result: '410' }, 'ab', 'ab'],
  ])('%s, and never repeats an accepted one', async (_name, failure, firstAttempt, allAttempts) => {
    let [sent, now] = ['', startTime];
    const queue = new DeliveryQueue({ id: 'hook', modIndex: 1 }, { position: 0, failingSince: null }, [], {
      isActive: () => true,
      eventFor: (event) => event,
      post: (event) => Promise.resolve((sent += event.rollout?.id) === 'ab' ? failure : { result: '200' }),
      findEvents: () => Promise.resolve(halts),
      onNeedsEvents: () => undefined,
      now: () => now,
      random: () => 0.5,
    });
    queue.receive({ events: halts, upTo: 1 }, 1);
    await turn();
    expect(sent).toBe(firstAttempt);
    expect(queue.progress()?.deliveries).toMatchObject([
      { lastResult: failure.result, nextAttemptAt: expect.any(String) },
    ]);
    now += hour;
    queue.sendDue();
    await turn();
    expect(sent).toBe(allAttempts);
  });
});
