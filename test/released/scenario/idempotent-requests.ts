import type { SeededBasics } from './basics';
import type { Seeder } from './seeder';

export interface RepeatableRequest {
  readonly path: string;
  readonly body: object;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * Sends requests with an Idempotency-Key. When retried, even against a later build, each gets its original response and
 * changes nothing.
 */
export async function seedIdempotentRequests(
  seeder: Seeder,
  { anything }: SeededBasics,
): Promise<readonly RepeatableRequest[]> {
  const { id: projectId } = await seeder.project('sent twice');
  const item = { projectId, key: 'together', operation: 'create', schemaId: anything, content: 1 };
  const bodies = {
    '/v1/users': { email: 'twice@example.com', name: 'Sent twice', password: 'once is not enough' },
    [`/v1/projects/${projectId}/configs`]: { key: 'alone', schemaId: anything, content: { a: 1 } },
    '/v1/changesets': { title: 'Sent twice', note: 'The first answer was lost.', items: [item] },
  };
  const requests = Object.entries(bodies).map(([path, body], i) => ({
    path,
    body,
    headers: { 'idempotency-key': `repeated-${i + 1}` },
  }));
  for (const { path, body, headers } of requests) await seeder.change('POST', path, body, headers);
  return requests;
}
