import type { ToldFirst } from './first-routes';
import type { Made, Storyteller } from './storyteller';

export interface ToldRestores {
  readonly projectId: string;
  readonly userId: string;
  readonly schemaId: string;
}

/** Seeds a project, a user and a schema that were deleted and then restored. */
export async function tellRestores(teller: Storyteller, { anything }: ToldFirst): Promise<ToldRestores> {
  const { id: projectId } = await teller.project('deleted by mistake');
  const { id: schemaId } = await teller.schema('deleted by mistake', { type: 'string' });
  const { id: userId } = await teller.admin.ask<Made>('POST', '/v1/users', {
    email: 'restored@example.com',
    password: 'deleted and restored again',
  });
  await teller.grant(projectId, userId, 'editor');
  await teller.create(projectId, 'survivor', anything, true);
  for (const path of [`/v1/projects/${projectId}`, `/v1/schemas/${schemaId}`, `/v1/users/${userId}`]) {
    await teller.change('DELETE', path);
    await teller.change('POST', `${path}/restore`, {});
  }
  return { projectId, userId, schemaId };
}
