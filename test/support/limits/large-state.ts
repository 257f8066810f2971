import { randomUUID } from 'node:crypto';
import { type ContentShape, type Dimensions, strictSchema } from './large-contents';
import type { RawClient } from './raw-client';

export const longSecret = 's'.repeat(64 * 1024);

/** A project with the secrets `long` and `short`, an empty environment, and two schemas. */
export interface SecretProject {
  readonly projectId: string;
  readonly environmentId: string;
  readonly apiKey: string;
  /** Accepts everything. */
  readonly schemaId: string;
  readonly schemaName: string;
  /** The schema of the config `strict`. */
  readonly strictSchemaId: string;
}

export async function createProject(client: RawClient): Promise<SecretProject> {
  const name = randomUUID();
  const { id: projectId, apiKey } = await client.ok<{ id: string; apiKey: string }>('POST', '/v1/projects', { name });
  const { id: environmentId } = await client.ok('POST', `/v1/projects/${projectId}/environments`, { name: 'staging' });
  const { id: schemaId } = await client.ok('POST', '/v1/schemas', { name, content: true });
  const strict = await client.ok('POST', '/v1/schemas', { name: `strict-${name}`, content: strictSchema });
  for (const id of [projectId, environmentId]) {
    await client.ok('PUT', `/v1/projects/${id}/secrets/long`, { value: longSecret });
    await client.ok('PUT', `/v1/projects/${id}/secrets/short`, { value: 's' });
  }
  await client.ok('POST', `/v1/projects/${projectId}/configs`, { key: 'strict', schemaId: strict.id, content: {} });
  return { projectId, environmentId, apiKey, schemaId, schemaName: name, strictSchemaId: strict.id };
}

/**
 * The config `large` is at version 2 in the project. The environment is still based on version 1 and overrides every
 * value. A scheduled change request conflicts with version 2 in every value. A change request with stages gives the
 * config `staged` a large content.
 */
export interface LargeState extends SecretProject {
  readonly userId: string;
  /** An empty project, with which configs can be shared. */
  readonly consumerId: string;
  readonly changesetId: string;
  /** The log index of the changeset that wrote version 2. */
  readonly index: number;
  readonly requestId: string;
  readonly requestHash: string;
  readonly stagedRequest: { readonly id: string; readonly hash: string };
  /** A point in time at which the config was at version 1. */
  readonly earlierTime: string;
  readonly dimensions: Dimensions;
  readonly content: (variant: number) => string;
}

/** If the node rejects content of this shape, e.g. because of unknown secrets, small content is stored instead. */
export async function createLargeState(
  client: RawClient,
  shape: ContentShape,
  dimensions: Dimensions,
): Promise<LargeState> {
  const project = await createProject(client);
  const { projectId, environmentId, schemaId } = project;
  const content = (variant: number): string => shape(dimensions, variant);
  const path = `/v1/projects/${projectId}/configs`;
  const createBody = (text: string): string => `{"key":"large","schemaId":"${schemaId}","content":${text}}`;
  const { status } = await client.sendUntilServed({ method: 'POST', path, body: createBody(content(1)) });
  const isRejected = status === 413 || status === 422;
  if (isRejected) await client.ok('POST', path, createBody('1'));
  const storedContent = (variant: number): string => (isRejected ? String(variant) : content(variant));
  const { updatedAt: earlierTime } = await client.ok<{ updatedAt: string }>('GET', `${path}/large`);

  await client.ok('POST', `/v1/projects/${environmentId}/promotions`, {});
  await client.ok(
    'PUT',
    `/v1/projects/${environmentId}/configs/large`,
    `{"expectedVersion":1,"content":${storedContent(3)}}`,
  );
  const items = (variant: number): string =>
    `"items":[{"projectId":"${projectId}","key":"large","operation":"update","expectedVersion":1,"content":${storedContent(variant)}}]`;
  const publishAt = new Date(Date.now() + 24 * 3_600_000).toISOString();
  const scheduled = `{"title":"Later","publishAt":"${publishAt}",${items(4)}}`;
  const request = await client.ok<{ id: string; hash: string }>('POST', '/v1/requests', scheduled);
  const now = `{"title":"Now",${items(2)}}`;
  const { id: changesetId, index } = await client.ok<{ id: string; index: number }>('POST', '/v1/changesets', now);
  await client.ok('POST', path, { key: 'staged', schemaId, content: 0 });
  const stagedItem = `{"projectId":"${projectId}","key":"staged","operation":"update","expectedVersion":1,"content":${storedContent(6)}}`;
  const staged = `{"title":"In stages","stages":[{"percent":100,"seconds":1}],"items":[${stagedItem}]}`;
  const stagedRequest = await client.ok<{ id: string; hash: string }>('POST', '/v1/requests', staged);
  const user = { email: `${randomUUID()}@example.com`, password: 'correct horse battery' };
  const { id: userId } = await client.ok('POST', '/v1/users', user);
  const { id: consumerId } = await client.ok('POST', '/v1/projects', { name: randomUUID() });
  const ids = {
    userId,
    consumerId,
    changesetId,
    index,
    requestId: request.id,
    requestHash: request.hash,
    stagedRequest,
  };
  return { ...project, ...ids, earlierTime, dimensions, content };
}
