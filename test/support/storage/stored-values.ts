import { gunzipSync } from 'node:zlib';

type Query = (text: string) => Promise<Record<string, unknown>[]>;

/** Returns the names of the tables in which a row contains the value, which must need no escaping. */
export async function tablesContaining(query: Query, value: string): Promise<readonly string[]> {
  const tables = await query("SELECT table_name FROM information_schema.tables WHERE table_schema = 'public'");
  const hex = Buffer.from(value).toString('hex');
  const searches = tables.map(
    ({ table_name: name }) =>
      `SELECT '${String(name)}' AS name FROM "${String(name)}" AS t WHERE strpos(t::text, '${value}') + strpos(t::text, '${hex}') > 0`,
  );
  return (await query(`SELECT DISTINCT name FROM (${searches.join(' UNION ALL ')}) AS found ORDER BY name`)).map(
    ({ name }) => String(name),
  );
}

export async function downloadBackup(url: string, authorization: string): Promise<{ file: Buffer; text: string }> {
  const response = await fetch(`${url}/v1/cluster/backup`, { headers: { authorization } });
  if (!response.ok) throw new Error(`the backup failed: ${await response.text()}`);
  const file = Buffer.from(await response.arrayBuffer());
  return { file, text: gunzipSync(file).toString() };
}
