import { eventually } from '../support/eventually';
import { logIn } from '../support/remote-world';
import { RolloutHolder } from '../support/rollout-holder';

/**
 * Seeds a node with a year of realistic data, for reviewing the screens and trying what is only hard at scale: 12
 * projects with staging and production, 300 configs in one of them, 15 users, 40 versions of one config, text in three
 * scripts, and an outdated hostname in five projects. Webshop also has feature flags, a text config, secrets, change
 * requests in every state, a temporary change, an emergency change and a halted rollout.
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

interface Environment extends Created {
  readonly apiKey: string;
}

export interface CompanyProject extends Created {
  readonly name: string;
  readonly staging: Environment;
  readonly production: Environment;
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
    await call<Environment>('POST', `${path}/environments`, { name: 'staging' }),
    await call<Environment>('POST', `${path}/environments`, { name: 'production' }),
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

const [ada, grace, alan, edsger] = userNames;
const inHours = (hours: number): string =>
  new Date((Math.ceil(Date.now() / 3_600_000) + hours) * 3_600_000).toISOString();

const setValue = ({ id: projectId }: Created, key: string, path: string, value: unknown) => ({
  projectId,
  key,
  operation: 'patch',
  patch: [{ op: 'replace', path, value }],
});

async function addFlagsTextAndSecrets(call: ApiCall, shop: CompanyProject): Promise<void> {
  const { staging, production } = shop;
  for (const { id } of [shop, staging, production])
    for (const name of ['db-password', 'gateway-key'])
      await call('PUT', `/v1/projects/${id}/secrets/${name}`, { value: `sample-${name}-${id}` });
  const configs = {
    features: {
      schema: 'flags',
      content: {
        applePay: false,
        darkMode: true,
        giftCards: false,
        newSearch: true,
        oneClickCheckout: false,
        winterSale: false,
      },
    },
    'maintenance-mode': { schema: 'flag', content: false },
    'nginx.conf': {
      schema: 'text',
      content:
        'server {\n  listen 8080;\n  client_max_body_size 8m;\n\n  location / {\n    proxy_pass http://shop;\n  }\n}\n',
    },
    gateway: {
      schema: 'connection',
      content: { url: 'https://sandbox.pay.example.com', apiKey: { $secret: 'gateway-key' }, timeoutMs: 5_000 },
    },
    database: {
      schema: 'connection',
      content: { host: 'db.internal', user: 'shop', password: { $secret: 'db-password' } },
    },
  };
  const schemas = {
    flags: schema.properties.flags,
    flag: { type: 'boolean' },
    text: { type: 'string' },
    connection: { type: 'object' },
  };
  await call('POST', `/v1/projects/${shop.id}/import`, { format: 1, schemas, configs });
  for (const { id } of [staging, production])
    await call('POST', `/v1/projects/${id}/promotions`, { keys: Object.keys(configs) });
  for (const [title, item] of [
    ['Try Apple Pay', setValue(staging, 'features', '/applePay', true)],
    ['Use the live payment gateway', setValue(production, 'gateway', '/url', 'https://pay.example.com')],
  ] as const)
    await call('POST', '/v1/changesets', { title, items: [item] }, grace);
}

interface ChangeRequest extends Created {
  readonly hash: string;
}

async function addChangeRequests(
  call: ApiCall,
  url: string,
  { production }: CompanyProject,
  payments: CompanyProject,
): Promise<void> {
  const open = (author: string, title: string, item: object, fields: object = {}) =>
    call<ChangeRequest>('POST', '/v1/requests', { title, items: [item], ...fields }, author);
  const decide = (decision: 'approve' | 'reject', { id, hash }: ChangeRequest, note?: string) =>
    call('POST', `/v1/requests/${id}/${decision}`, { hash, note }, edsger);
  const approved = async (...request: Parameters<typeof open>) => decide('approve', await open(...request));
  const set = setValue.bind(undefined, production);
  const onApproval = { publishOnApproval: true };
  const timeZone = 'Europe/Berlin';

  await approved(grace, 'Retry failed mail', set('mail', '/retries', 5), onApproval);
  await approved(alan, 'Larger pool for the stock count', set('stock', '/database/pool', 60), {
    ...onApproval,
    until: inHours(20),
    timeZone,
  });
  await approved(ada, 'Winter sale', set('features', '/winterSale', true), {
    publishAt: inHours(48),
    until: inHours(120),
    timeZone,
  });
  await approved(grace, 'Give image uploads more time', set('images', '/timeoutMs', 20_000));
  await decide(
    'reject',
    await open(alan, 'Stop retrying logins', set('login', '/retries', 0)),
    'The identity provider still drops requests.',
  );
  await open(grace, 'Enable Apple Pay', set('features', '/applePay', true), {
    ...onApproval,
    note: 'It has run in staging for a week.',
  });
  await open(
    alan,
    'Wait longer for 3-D Secure',
    setValue(payments.production, 'checkout', '/timeoutMs', 45_000),
    onApproval,
  );
  const emergency = { title: 'Raise the gateway timeout', emergency: 'Card payments are timing out.' };
  await call('POST', '/v1/changesets', { ...emergency, items: [set('gateway', '/timeoutMs', 15_000)] }, ada);

  const instances = await Promise.all(
    Array.from({ length: 10 }, (_, n) =>
      RolloutHolder.connect(url, production.apiKey, { app: 'storefront', instance: `storefront-${n}` }),
    ),
  );
  const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));
  const { id } = await approved(alan, 'Shrink the pool of the price service', set('prices', '/database/pool', 1), {
    ...onApproval,
    stages,
  });
  const holder = await eventually(() => instances.find(({ held }) => held));
  await holder.reject('connection pool exhausted');
  await eventually(async () => (await call<{ state: string }>('GET', `/v1/rollouts/${id}`, {})).state === 'halted');
  await Promise.all(instances.map((instance) => instance.leave()));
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
  await addFlagsTextAndSecrets(call, shop);
  await change(shop.production, 'checkout', { timeoutMs: 150 }, 0);
  for (const { production } of projects.slice(0, 6))
    await call('PUT', `/v1/projects/${production.id}/protection`, { approvals: 1 });
  await addChangeRequests(call, url, shop, payments);
  return projects;
}

if (require.main === module) {
  const [url = 'http://127.0.0.1:8080', password = ''] = process.argv.slice(2);
  void seedRealisticData(url, password).then((created) =>
    process.stdout.write(`${created.map(({ id, name }) => `${id} ${name}`).join('\n')}\n`),
  );
}
