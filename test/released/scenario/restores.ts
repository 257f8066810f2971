import type { SeededBasics } from './basics';
import type { Created, Seeder } from './seeder';

export interface SeededRestores {
  readonly projectId: string;
  readonly userId: string;
  readonly schemaId: string;
}

/** Seeds a project, a user and a schema that were deleted and then restored. */
export async function seedRestores(seeder: Seeder, { anything }: SeededBasics): Promise<SeededRestores> {
  const { id: projectId } = await seeder.project('deleted by mistake');
  const { id: schemaId } = await seeder.schema('deleted by mistake', { type: 'string' });
  const { id: userId } = await seeder.admin.call<Created>('POST', '/v1/users', {
    email: 'restored@example.com',
    password: 'deleted and restored again',
  });
  await seeder.grant(projectId, userId, 'editor');
  await seeder.create(projectId, 'survivor', anything, true);
  for (const path of [`/v1/projects/${projectId}`, `/v1/schemas/${schemaId}`, `/v1/users/${userId}`]) {
    await seeder.change('DELETE', path);
    await seeder.change('POST', `${path}/restore`, {});
  }
  return { projectId, userId, schemaId };
}
