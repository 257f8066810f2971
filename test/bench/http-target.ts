export const password = 'a password for the benchmark';
export const json = { 'content-type': 'application/json' };
export const sampleConfig = (seed: number) => ({
  name: `service-${seed}`,
  endpoints: Array.from({ length: 4 }, (_, n) => ({
    host: `host-${n}.example.com`,
    port: 8000 + ((seed + n) % 1000),
    weight: n / 4,
  })),
  flags: { beta: seed % 2 === 0, region: 'eu-west-1', retries: seed % 7 },
});
/** The schema for `sampleConfig`. */
export const schema = {
  type: 'object',
  required: ['name', 'endpoints'],
  properties: {
    name: { type: 'string', maxLength: 100 },
    endpoints: {
      type: 'array',
      items: {
        type: 'object',
        required: ['host', 'port'],
        properties: {
          host: { type: 'string' },
          port: { type: 'integer', minimum: 1, maximum: 65535 },
          weight: { type: 'number' },
        },
      },
    },
    flags: { type: 'object' },
  },
};

/** A node with a project that has one config per connection. */
export interface Target {
  readonly url: string;
  readonly pid: number;
  readonly authorization: string;
  readonly apiKey: string;
  /** The path of the project's config collection. */
  readonly configs: string;
}

export async function call<T>(url: string, method: string, body: unknown, authorization = ''): Promise<T> {
  const response = await fetch(url, { method, headers: { ...json, authorization }, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${await response.text()}`);
  return (await response.json()) as T;
}

/**
 * Creates `configCount` standard configs, plus `extraConfigs` (contents by key) and the `secrets` (values by name) that
 * they reference.
 */
export async function prepareTarget(
  { url, pid }: Pick<Target, 'url' | 'pid'>,
  configCount: number,
  extraConfigs: Readonly<Record<string, object>> = {},
  secrets: Readonly<Record<string, string>> = {},
): Promise<Target> {
  const { accessToken } = await call<{ accessToken: string }>(`${url}/v1/auth/login`, 'POST', {
    email: 'admin@example.com',
    password,
  });
  const authorization = `Bearer ${accessToken}`;
  const { id: projectId, apiKey } = await call<{ id: string; apiKey: string }>(
    `${url}/v1/projects`,
    'POST',
    { name: 'bench' },
    authorization,
  );
  const { id: schemaId } = await call<{ id: string }>(
    `${url}/v1/schemas`,
    'POST',
    { name: 'bench', content: schema },
    authorization,
  );
  for (const [name, value] of Object.entries(secrets))
    await call(`${url}/v1/projects/${projectId}/secrets/${name}`, 'PUT', { value }, authorization);
  const configs = `/v1/projects/${projectId}/configs`;
  const create = (key: string, content: object) =>
    call(`${url}${configs}?accept=plain-password`, 'POST', { key, schemaId, content }, authorization);
  for (let n = 0; n < configCount; n++) await create(`config-${n}`, sampleConfig(n));
  for (const [key, content] of Object.entries(extraConfigs)) await create(key, content);
  return { url, pid, authorization, apiKey, configs };
}
