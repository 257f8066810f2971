import { cases } from '../support/runner/cases';
import { eventually } from '../support/common/eventually';
import { adminEmail, unique } from '../support/node/world';
import { ControlledNode } from './node';
import { TextSequence } from './text-sequence';

const seeds = Array.from({ length: Number(process.env['TEXT_SEEDS'] ?? cases(2)) }, (_, n) => n + 1);

describe('a text config', () => {
  let node: ControlledNode;
  beforeAll(async () => void (node = await ControlledNode.start()), 300_000);
  afterAll(() => node.close());

  it.each(seeds)('agrees with a model of its lines after every step of sequence %i', async (seed) => {
    const sequence = new TextSequence(node, seed);
    await sequence.run(50).catch((error: unknown) => {
      throw new Error([...sequence.steps, String(error)].join('\n'));
    });
  });

  it('of 1 MB is scheduled, read, and shown by lines in its history and activity', async () => {
    const session = await node.sessionOf(adminEmail);
    const call = async <Body = { id: string; hash: string; apiKey: string }>(path: string, input?: object) => {
      const { status, body } = await node.send<Body>(session, input ? 'POST' : 'GET', path, input);
      if (status >= 300) throw new Error(`${path}: ${JSON.stringify(body)}`);
      return body;
    };
    const text = (first: string, last: string): string => `${first}\n${'an unchanged line\n'.repeat(54_000)}${last}`;
    const { id: schemaId } = await call('/v1/schemas', { name: unique('text'), content: {} });
    const { id: projectId, apiKey } = await call('/v1/projects', { name: unique('text') });
    await call(`/v1/projects/${projectId}/configs`, { key: 'conf', schemaId, content: text('a', 'z') });
    const edit = (value: string) => ({
      title: 'Edit',
      items: [{ projectId, key: 'conf', operation: 'patch', patch: [{ op: 'replace', path: '', value }] }],
    });
    const publishAt = node.now + 60_000;
    const { id } = await call('/v1/requests', {
      ...edit(text('A', 'z')),
      publishAt: new Date(publishAt).toISOString(),
    });
    await call('/v1/changesets', edit(text('a', 'Z')));
    const shown = await call<{ items: { patch: { value: string }[] }[] }>(`/v1/requests/${id}`);
    expect(shown.items[0]?.patch[0]?.value === text('A', 'Z')).toBe(true);
    await node.advanceTo(publishAt);
    // On a busy machine, the scheduler can time out on a text of this size and try again.
    await eventually(async (seen) => seen((await call<{ state: string }>(`/v1/requests/${id}`)).state) === 'published');

    // The second query is too unusual for the fast path.
    for (const query of ['', '&waitIndex=0']) {
      const response = await fetch(`${node.url}/v1/read/conf?format=text${query}`, {
        headers: { 'x-api-key': apiKey },
      });
      expect(Object.fromEntries(response.headers)).toMatchObject({
        'content-type': 'text/plain; charset=utf-8',
        'x-content-type-options': 'nosniff',
        'content-security-policy': expect.stringContaining('sandbox'),
      });
      expect((await response.text()) === text('A', 'Z')).toBe(true);
    }
    const changes = [{ hunks: [{ beforeLine: 1, lines: expect.arrayContaining(['-a\n', '+A\n']) }] }];
    const history = await call(`/v1/projects/${projectId}/configs/conf/revisions?changes=true&content=false&limit=1`);
    expect(history).toMatchObject({ items: [{ version: 3, changes }] });
    expect(await call(`/v1/activity?projectId=${projectId}&limit=1`)).toMatchObject({
      items: [{ items: [{ changes }] }],
    });
  });
});
