import { JsonText, setOwnField } from '@config-guardian/values';
import { Rejected, reject } from '../problems/rejected';
import { defineJobs } from '../threads/jobs';
import { JobLimitError } from '../threads/worker-pool';
import { TimeSlicer } from '../time-slicer';
import { type BodyParts, type ListPart, type ReadBodyRequest, splitBody } from './body-parts';
import { readBody } from './read-body';

/** Parsing a body of this size can take tens of milliseconds. Larger bodies are parsed on a worker thread. */
export const largeBodyBytes = 64 * 1024;

const jobOptions = { cpuLimitMs: 10_000, wallLimitMs: 20_000, maxWaiting: 64, alwaysUsesThread: true };
const jobs = defineJobs(__filename, { readParts }, jobOptions);

/**
 * Parses large bodies on a worker thread, because an object with 100,000 fields takes hundreds of milliseconds.
 * Contents are returned as `JsonText`; code that needs the value of a large one also runs on a worker thread.
 * Rejects with the same problems as `readBody`, or with `overloaded`.
 */
export async function readLargeBody(request: ReadBodyRequest): Promise<unknown> {
  const reply = await jobs.readParts(request).catch((error: unknown) => {
    if (!(error instanceof JobLimitError)) throw error;
    return reject('payload-too-large', `Parsing the request body was aborted: ${error.reason}.`);
  });
  return 'parts' in reply ? assembleBody(reply.parts) : reject(reply.code, reply.detail);
}

/** Returns a rejection as data, because throwing it would terminate the thread. */
function readParts(request: ReadBodyRequest): { readonly parts: BodyParts } | Pick<Rejected, 'code' | 'detail'> {
  try {
    return { parts: splitBody(readBody(request)) };
  } catch (error) {
    if (error instanceof Rejected) return { code: error.code, detail: error.detail };
    throw error;
  }
}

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
