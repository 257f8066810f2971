import { JsonText, setOwnField } from '@config-guardian/values';
import { Rejected, reject } from '../problems/rejected';
import { toPoolRejection } from '../threads/pool-rejection';
import { workerEntry } from '../threads/worker-entry';
import { JobLimitError, WorkerPool } from '../threads/worker-pool';
import { TimeSlicer } from '../time-slicer';
import type { BodyParts, ListPart, ReadBodyRequest } from './body-parts';
import type { ReadBodyReply } from './body.worker';

/** Parsing a body of this size can take tens of milliseconds. Larger bodies are parsed on a worker thread. */
export const largeBodyBytes = 64 * 1024;

const parseLimitMs = 10_000;
const poolOptions = { size: 1, wallLimitMs: 20_000, maxWaiting: 64, maxHeapMb: 512 };

/**
 * Parses large bodies on a worker thread, because an object with 100,000 fields takes hundreds of milliseconds.
 * Contents are returned as `JsonText`; code that needs the value of a large one also runs on a worker thread.
 */
export class LargeBodyParser {
  readonly #pool = new WorkerPool<ReadBodyRequest, ReadBodyReply>({
    entry: workerEntry(__dirname, 'body.worker'),
    ...poolOptions,
  });

  /** Rejects with the same problems as `readBody`, or with `overloaded`. */
  async read(request: ReadBodyRequest): Promise<unknown> {
    const reply = await this.#pool.run(request, [parseLimitMs]).catch((error: unknown) => {
      if (error instanceof JobLimitError)
        return reject('payload-too-large', `Parsing the request body was aborted: ${error.reason}.`);
      throw toPoolRejection(error);
    });
    if (reply.kind === 'rejected') throw new Rejected(reply.code, reply.detail);
    return assembleBody(reply.parts);
  }
}

export const largeBodyParser = new LargeBodyParser();

async function assembleBody(parts: BodyParts): Promise<unknown> {
  if (parts === null) return [];
  const body: Record<string, unknown> = {};
  const timeSlicer = new TimeSlicer();
  for (const field of parts) {
    if (field.kind === 'content') setOwnField(body, field.name, new JsonText(field.text));
    else if (field.kind === 'value') setOwnField(body, field.name, JSON.parse(field.text));
    else if (field.kind === 'object') setOwnField(body, field.name, await assembleBody(field.fields));
    else {
      const items: unknown[] = [];
      for (const part of field.parts) {
        for (const item of itemsOf(part)) items.push(item);
        await timeSlicer.next();
      }
      setOwnField(body, field.name, items);
    }
  }
  return body;
}

function itemsOf({ text, contents }: ListPart): readonly unknown[] {
  const items = JSON.parse(text) as readonly Record<string, unknown>[];
  for (const [index, name, content] of contents) setOwnField(items[index] ?? {}, name, new JsonText(content));
  return items;
}
