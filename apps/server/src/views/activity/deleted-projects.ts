import type { EntityManager } from 'typeorm';

/** The deletion of an environment is recorded in its base project. */
const deletionsSql = `SELECT subject_id AS id FROM audit_records
  WHERE command = ANY (ARRAY['project.delete@1', 'project.delete@2', 'project.delete@3']) AND outcome = 'applied'
    AND index > $1 AND ($2::text[] IS NULL OR project_id = ANY ($2))`;

/**
 * Returns the projects that were deleted after the log index, including those that were restored since. Unless
 * `baseIds` is null, returns only environments of these projects.
 */
export async function findDeletedProjectIds(
  transaction: EntityManager,
  afterIndex: number,
  baseIds: readonly string[] | null,
): Promise<readonly string[]> {
  const deletions = await transaction.query<{ id: string }[]>(deletionsSql, [afterIndex, baseIds]);
  return deletions.map(({ id }) => id);
}
