import { randomBytes } from 'node:crypto';
import type { Administrator } from './administrator';
import type { TestedProject } from './config-client';

/** Together, these exceed the 64 MiB that the log retains. */
const updates = 90;
const contentBytes = 900 * 1024;

/**
 * Updates one config until a node that missed the updates needs a snapshot. Returns the config's new version.
 * @param version the config's current version
 */
export async function overflowLog(
  admin: Administrator,
  { projectId }: Pick<TestedProject, 'projectId'>,
  key: string,
  version: number,
): Promise<number> {
  const newest = version + updates;
  for (let expectedVersion = version; expectedVersion < newest; expectedVersion += 1) {
    const content = { text: randomBytes(contentBytes / 2).toString('hex') };
    await admin.do('PUT', `/v1/projects/${projectId}/configs/${key}`, { content, expectedVersion });
  }
  return newest;
}
