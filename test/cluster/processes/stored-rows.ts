import type { ClusterNode } from './cluster-node';

/**
 * Returns the position of the node's database, and a hash of each non-empty replicated table. Null columns are ignored,
 * so that builds with and without them compare equal.
 */
export async function storedRows(node: ClusterNode): Promise<Readonly<Record<string, unknown>>> {
  const tables = await node.query(
    "SELECT table_name FROM information_schema.tables WHERE table_schema = 'public' AND table_name NOT IN ('migrations', 'raft_meta')",
  );
  const digests = tables.map(
    ({ table_name: name }) =>
      `SELECT '${String(name)}' AS name, count(*)::int AS rows, md5(string_agg(digest, '' ORDER BY digest)) AS digest
        FROM (SELECT md5(jsonb_strip_nulls(to_jsonb(t))::text) AS digest FROM "${String(name)}" t) AS each HAVING count(*) > 0`,
  );
  const rows = await node.query(`${digests.join(' UNION ALL ')} ORDER BY name`);
  const [meta] = await node.query('SELECT applied_index, row_hash, audit_head_hash FROM raft_meta');
  return { ...Object.fromEntries(rows.map(({ name, ...digest }) => [String(name), digest])), meta };
}
