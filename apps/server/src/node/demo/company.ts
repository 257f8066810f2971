// The demo's bookshop, created through the public API.
import { type ApiSession, logIn } from './api-session';

export const visitorEmail = 'you@example.com';

const configs = {
  checkout: { locale: 'en-US', currency: 'GBP', deliveryDays: 3, freeShippingFrom: 25 },
  database: { host: 'localhost', poolSize: 5 },
  features: { giftWrap: false, reviews: true },
  search: { pageSize: 20, fuzzyMatching: true },
};
export type Configs = typeof configs;

const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 10 }));

export interface Instance {
  readonly url: string;
  readonly apiKey: string;
  readonly name: string;
}

export interface Company {
  readonly visitorId: string;
  readonly badRequestId: string;
  readonly stagingId: string;
  readonly instances: readonly Instance[];
  readonly reviewer: ApiSession;
}

function setFields(projectId: string, key: keyof Configs, fields: object): object {
  const patch = Object.entries(fields).map(([field, value]) => ({ op: 'replace', path: `/${field}`, value }));
  return { projectId, key, operation: 'patch', patch };
}

export async function createCompany(url: string, password: string): Promise<Company> {
  const admin = await logIn(url, visitorEmail, password);
  const { id: base } = await admin('POST', '/projects', { name: 'bookshop', description: 'Our online store' });
  const instances: Instance[] = [];

  async function addColleague(name: string, email: string): Promise<ApiSession> {
    await admin('POST', '/users', { name, email, password });
    await admin('POST', `/projects/${base}/roles`, { email, role: 'admin' });
    return logIn(url, email, password);
  }
  const grace = await addColleague('Grace Okafor', 'grace@example.com');
  const alan = await addColleague('Alan Reyes', 'alan@example.com');

  for (const [key, content] of Object.entries(configs)) {
    const properties = Object.fromEntries(Object.entries(content).map(([name, it]) => [name, { type: typeof it }]));
    const schema = { type: 'object', properties, required: Object.keys(content) };
    const { id: schemaId } = await admin('POST', '/schemas', { name: key, projectId: base, content: schema });
    await alan('POST', `/projects/${base}/configs`, { key, schemaId, content });
  }

  async function addEnvironment(name: string, instanceCount: number, poolSize: number): Promise<string> {
    const { id } = await alan('POST', `/projects/${base}/environments`, { name });
    await alan('POST', `/projects/${id}/promotions`, {});
    const items = [setFields(id, 'database', { host: `db.${name}.internal`, poolSize })];
    await alan('POST', '/changesets', { title: `Use the ${name} database`, items });
    const { apiKey } = await alan<{ apiKey: string }>('POST', `/projects/${id}/api-keys`, { name: 'storefront' });
    for (let n = 1; n <= instanceCount; n++) instances.push({ url, apiKey, name: `${name}-${n}` });
    return id;
  }
  const staging = await addEnvironment('staging', 1, 5);
  const production = await addEnvironment('production', 10, 40);
  await admin('PUT', `/projects/${production}/protection`, { approvals: 1 });
  await admin('PUT', `/projects/${production}/safeguards`, { stages });

  const giftWrap = setFields(staging, 'features', { giftWrap: true });
  await grace('POST', '/changesets', { title: 'Try gift wrapping', items: [giftWrap] });
  const { id: badRequestId } = await grace('POST', '/requests', {
    title: 'Show delivery dates in British format',
    note: 'Customers read 3/4 as the third of April. It is a one-line change, so I skipped staging.',
    // Java and POSIX spell locales like this, but JavaScript throws a RangeError.
    items: [setFields(production, 'checkout', { locale: 'en_GB' })],
    stages,
    publishOnApproval: true,
  });
  return {
    visitorId: (await admin('GET', '/auth/me')).id,
    badRequestId,
    stagingId: staging,
    instances,
    reviewer: alan,
  };
}
