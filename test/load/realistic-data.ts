import { logIn } from '../support/remote-world';

/**
 * Seeds a node with a year of realistic data, for reviewing the screens and trying what is only hard at scale: 12
 * projects with staging and production, 300 configs in one of them, 15 users, 40 versions of one config, text in three
 * scripts, and an outdated hostname in five projects.
 *
 * npm run fill -- http://127.0.0.1:8080 'password of admin@example.com'
 */
const projectNames = [
  'Webshop',
  'Payments',
  'Search',
  'Mobile app',
  'Warehouse',
  'Billing',
  'Customer care',
  'Notifications',
  'Identity',
  'Recommendations',
  '倉庫管理',
  'متجر الكتب',
] as const;
const userNames = [
  'ada.lovelace',
  'grace.hopper',
  'alan.turing',
  'edsger.dijkstra',
  'barbara.liskov',
  'donald.knuth',
  'frances.allen',
  'ken.thompson',
  'margaret.hamilton',
  'niklaus.wirth',
  'radia.perlman',
  'tony.hoare',
  'leslie.lamport',
  'hedy.lamarr',
  'john.backus',
] as const;
const areas = ['cart', 'catalog', 'checkout', 'delivery', 'images', 'login', 'mail', 'prices', 'reviews', 'stock'];
const changeNotes = [
  'Customers waited too long.',
  'Black Friday',
  'The provider asked for it.',
  'One-week experiment',
  '決済が遅いため',
  'بطلب من فريق الدعم',
  'Revert the last change',
] as const;
const oldHost = 'db-old.internal';
const versionCount = 40;

const schema = {
  type: 'object',
  properties: {
    timeoutMs: { type: 'integer', minimum: 50, maximum: 60_000, title: 'Timeout', description: 'In milliseconds' },
    retries: { type: 'integer', minimum: 0, maximum: 10 },
    database: {
      type: 'object',
      properties: { host: { type: 'string', pattern: '^[a-z.-]+$' }, pool: { type: 'integer', minimum: 1 } },
    },
    flags: { type: 'object', additionalProperties: { type: 'boolean' } },
    greeting: { type: 'string' },
  },
  required: ['timeoutMs', 'database'],
};

const contentOf = (n: number, host = 'db.internal') => ({
  timeoutMs: 1_000 * (1 + (n % 30)),
  retries: n % 4,
  database: { host, pool: 5 + (n % 20) },
  flags: { newSearch: n % 2 === 0, fastCheckout: n % 3 === 0 },
  greeting: ['Welcome back', 'お帰りなさい', 'أهلا بعودتك'][n % 3],
});

interface Created {
  readonly id: string;
}

export interface CompanyProject extends Created {
  readonly name: string;
  readonly staging: Created;
  readonly production: Created;
}

type ApiCall = <Body = Created>(method: string, path: string, body: object, actor?: string) => Promise<Body>;

const cycle = <Item>(items: readonly Item[], n: number): Item => items[n % items.length] as Item;

async function aProject(call: ApiCall, name: string, n: number): Promise<CompanyProject> {
  const project = await call('POST', '/v1/projects', { name, description: `Runtime configuration for ${name}` });
  const path = `/v1/projects/${project.id}`;
  for (const [index, email] of userNames.entries())
    if (n === 0 || (index + n) % 3 === 0)
      await call('POST', `${path}/roles`, { email: `${email}@example.com`, role: index === n ? 'admin' : 'editor' });
  const [staging, production] = [
    await call('POST', `${path}/environments`, { name: 'staging' }),
    await call('POST', `${path}/environments`, { name: 'production' }),
  ];
  const keys = Array.from({ length: n === 0 ? 300 : 6 + n }, (_, index) =>
    index < areas.length ? cycle(areas, index) : `${cycle(areas, index)}.part-${Math.floor(index / areas.length)}`,
  );
  const configs = keys.map((key, index) => [
    key,
    { schema: 'service', content: contentOf(index, n < 5 && index % 7 === 0 ? oldHost : undefined) },
  ]);
  const file = { format: 1, schemas: { service: schema }, configs: Object.fromEntries(configs) as object };
  await call('POST', `${path}/import?onConflict=replace`, file);
  for (const { id } of [staging, production]) await call('POST', `/v1/projects/${id}/promotions`, {});
  return { ...project, name, staging, production };
}

interface CurrentConfig {
  readonly version: number;
  readonly content: ReturnType<typeof contentOf>;
}

/** Seeds the node at this URL, acting as its first administrator. */
export async function seedRealisticData(url: string, password: string): Promise<readonly CompanyProject[]> {
  const admin = await logIn(url, 'admin@example.com', password);
  const tokens = new Map<string | undefined, string>([[undefined, admin.accessToken]]);
  const call: ApiCall = async <Body>(method: string, path: string, body: object, actor?: string): Promise<Body> => {
    const response = await fetch(url + path, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${tokens.get(actor)}` },
      ...(method !== 'GET' && { body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    return (await response.json()) as Body;
  };
  const userPassword = 'a password of a year';
  for (const name of userNames)
    await call('POST', '/v1/users', { email: `${name}@example.com`, password: userPassword });
  // Only a few users make changes, because each login takes a quarter of a second.
  const activeUsers = userNames.slice(0, 4);
  for (const name of activeUsers) tokens.set(name, (await logIn(url, `${name}@example.com`, userPassword)).accessToken);

  const projects: CompanyProject[] = [];
  for (const [n, name] of projectNames.entries()) projects.push(await aProject(call, name, n));
  const [shop, payments] = projects as [CompanyProject, CompanyProject];

  const change = async ({ id }: Created, key: string, next: object, n: number): Promise<void> => {
    const path = `/v1/projects/${id}/configs/${key}`;
    const { version, content } = await call<CurrentConfig>('GET', path, {});
    const body = { content: { ...content, ...next }, expectedVersion: version, note: cycle(changeNotes, n) };
    await call('PUT', path, body, cycle(activeUsers, n));
  };
  for (let n = 1; n < versionCount; n++) await change(shop.production, 'catalog', { timeoutMs: 1_000 + n * 250 }, n);
  for (const [n, key] of areas.entries()) {
    await change(shop, key, { timeoutMs: 2_000 + n, greeting: cycle(['Hello', 'こんにちは', 'مرحبا'], n) }, n);
    if (n % 3 === 0) await change(shop.staging, key, { database: { host: 'db.staging', pool: 2 } }, n);
    if (n % 4 === 0) await change(shop.production, key, { retries: 7 }, n);
  }
  await call('POST', `/v1/projects/${shop.staging.id}/promotions`, { note: 'The next release' }, activeUsers[1]);
  const items = await Promise.all(
    areas.slice(0, 6).map(async (key) => {
      const { version, content } = await call<CurrentConfig>(
        'GET',
        `/v1/projects/${shop.production.id}/configs/${key}`,
        {},
      );
      const flags = { ...content.flags, fastCheckout: true };
      const changeItem = { projectId: shop.production.id, key, operation: 'update', expectedVersion: version };
      return { ...changeItem, content: { ...content, flags } };
    }),
  );
  await call(
    'POST',
    '/v1/changesets',
    { title: 'Enable fast checkout for everyone', note: changeNotes[1], items },
    activeUsers[0],
  );
  await call('PUT', `/v1/projects/${payments.production.id}/protection`, { approvals: 1 });
  await change(shop.production, 'checkout', { timeoutMs: 150 }, 0);
  return projects;
}

if (require.main === module) {
  const [url = 'http://127.0.0.1:8080', password = ''] = process.argv.slice(2);
  void seedRealisticData(url, password).then((created) =>
    process.stdout.write(`${created.map(({ id, name }) => `${id} ${name}`).join('\n')}\n`),
  );
}
