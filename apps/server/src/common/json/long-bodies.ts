import { JsonText, setMember } from '@config-guardian/values';
import { Rejected, reject } from '../problems/rejected';
import { Slices } from '../slices';
import { refusalOfPool } from '../threads/pool-refusal';
import { workerEntry } from '../threads/worker-entry';
import { JobCutOff, WorkerPool } from '../threads/worker-pool';
import type { BodyParts, ListPart, ReadBodyRequest } from './body-parts';
import type { ReadBodyReply } from './body.worker';

/** Parsing a body of this size can take tens of milliseconds. Larger bodies are parsed on a worker thread. */
export const longBodyBytes = 64 * 1024;

const limitMs = 10_000;
const threads = { size: 1, wallLimitMs: 20_000, maxWaiting: 64, maxHeapMb: 512 };

/**
 * Parses large bodies on a worker thread, because an object with 100,000 fields takes hundreds of milliseconds.
 * Contents are returned as `JsonText`; code that needs the value of a large one also runs on a worker thread.
 */
export class LongBodies {
  readonly #pool = new WorkerPool<ReadBodyRequest, ReadBodyReply>({
    entry: workerEntry(__dirname, 'body.worker'),
    ...threads,
  });

  /** Rejects with the same problems as `readBody`, or with `overloaded`. */
  async read(request: ReadBodyRequest): Promise<unknown> {
    const reply = await this.#pool.run(request, [limitMs]).catch((error: unknown) => {
      if (error instanceof JobCutOff)
        return reject('payload-too-large', `Parsing the request body was aborted: ${error.reason}.`);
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
