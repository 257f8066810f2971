import { JsonText, setMember } from '@config-guardian/values';
import { Rejected, reject } from '../problems/rejected';
import { Slices } from '../slices';
import { refusalOfPool } from '../threads/pool-refusal';
import { workerEntry } from '../threads/worker-entry';
import { JobCutOff, WorkerPool } from '../threads/worker-pool';
import type { BodyParts, ListPart, ReadBodyRequest } from './body-parts';
import type { ReadBodyReply } from './body.worker';

/** Reading this much takes up to some tens of milliseconds. Anything longer is read on another thread. */
export const longBodyBytes = 64 * 1024;

const limitMs = 10_000;
const threads = { size: 1, wallLimitMs: 20_000, maxWaiting: 64, maxHeapMb: 512 };

/**
 * Reads long bodies on another thread, because an object with a hundred thousand members takes some tenths of a second.
 * The contents in it become `JsonText`: whoever needs the value of a long one works on a thread too.
 */
export class LongBodies {
  readonly #pool = new WorkerPool<ReadBodyRequest, ReadBodyReply>({
    entry: workerEntry(__dirname, 'body.worker'),
    ...threads,
  });

  /** Rejects what `readBody` does, and `overloaded`. */
  async read(request: ReadBodyRequest): Promise<unknown> {
    const reply = await this.#pool.run(request, [limitMs]).catch((error: unknown) => {
      if (error instanceof JobCutOff)
        return reject('payload-too-large', `Reading the body was cut off: ${error.reason}.`);
      throw refusalOfPool(error);
    });
    if (reply.kind === 'refused') throw new Rejected(reply.code, reply.detail);
    return bodyOf(reply.parts);
  }
}

export const longBodies = new LongBodies();

async function bodyOf(parts: BodyParts): Promise<unknown> {
  if (parts === null) return [];
  const body: Record<string, unknown> = {};
  const slices = new Slices();
  for (const member of parts) {
    if (member.kind === 'content') setMember(body, member.name, new JsonText(member.text));
    else if (member.kind === 'value') setMember(body, member.name, JSON.parse(member.text));
    else if (member.kind === 'object') setMember(body, member.name, await bodyOf(member.members));
    else {
      const items: unknown[] = [];
      for (const part of member.parts) {
        for (const item of itemsOf(part)) items.push(item);
        await slices.next();
      }
      setMember(body, member.name, items);
    }
  }
  return body;
}

function itemsOf({ text, contents }: ListPart): readonly unknown[] {
  const items = JSON.parse(text) as readonly Record<string, unknown>[];
  for (const [place, content] of contents) setMember(items[place] ?? {}, 'content', new JsonText(content));
  return items;
}
