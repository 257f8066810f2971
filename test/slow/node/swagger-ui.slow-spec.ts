import { indentJson } from '@config-guardian/values';
import { placeholders } from '../../../apps/server/src/node/app/openapi-example-bodies';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { Rollouts } from '../../support/safety/rollouts';
import { DocumentationPage, withoutChromium } from '../../support/docs/documentation-page';
import { adminPassword, aWorld, type World } from '../../support/node/world';
import { describeUnless } from '../../support/runner/skip-reasons';

describeUnless(withoutChromium, 'Swagger UI', () => {
  let world: World;
  let docs: DocumentationPage;
  let stopInstance: (() => Promise<string>) | undefined;

  beforeAll(async () => {
    world = await aWorld();
    docs = await DocumentationPage.open(`${world.url}/docs`);
  });
  afterAll(async () => {
    await stopInstance?.();
    await docs?.close();
    await world?.close();
  });

  /** Runs the commands of the introduction, with the built `cg`. The result stops them and returns their output. */
  async function startInstance(apiKey: string): Promise<() => Promise<string>> {
    const [install, ...commands] = (await docs.page.locator('.info pre code').innerText()).trim().split('\n');
    expect(install).toBe(`npm install --global ${world.url}/downloads/config-guardian-cli.tgz`);
    const script = commands.join('\n').replace('API_KEY', apiKey);
    expect(script).toContain(`--url ${world.url} `);
    const terminal = new CommandLine();
    terminal.write('running', '');
    const exit = terminal.bash(`${script} &\nwhile [ -e running ]; do sleep 0.2; done; kill $!; wait`, {});
    return async () => {
      terminal.remove();
      return (await exit).out;
    };
  }

  it('links to the document, and starts with the operations of its introduction', async () => {
    const link = await docs.page.getByRole('link', { name: 'openapi.json' }).getAttribute('href');
    const documentUrl = new URL(link ?? '', 'https://example.com/cfg/docs');
    expect(documentUrl.pathname).toBe('/cfg/openapi.json');
    const { body } = await world.http('get', '/openapi.json').expect(200);
    expect(new URL(body.servers[0].url, documentUrl).pathname).toBe('/cfg/');

    const summaries = await docs.page.locator('.opblock-summary-description').allInnerTexts();
    expect(summaries.slice(0, 4)).toEqual(['Log in', 'Create a project', 'Create a schema', 'Create a config']);
  });

  it('takes a new user from logging in to a finished rollout with the prefilled bodies', async () => {
    const login = await docs.execute('login', { replace: { PASSWORD: adminPassword } });
    expect(login).toMatchObject({ status: '200' });
    await docs.authorize(String(login.body['accessToken']));

    const project = await docs.execute('createProject');
    const projectId = String(project.body['id']);
    const apiKey = String(project.body['apiKey']);
    const schema = await docs.execute('createSchema');
    const config = await docs.execute('createConfig', {
      parameters: { projectId },
      replace: { SCHEMA_ID: String(schema.body['id']) },
    });
    expect([project, schema, config]).toMatchObject([{ status: '201' }, { status: '201' }, { status: '201' }]);

    stopInstance = await startInstance(apiKey);
    const request = await docs.execute('openRequest', { replace: { PROJECT_ID: projectId } });
    expect(request).toMatchObject({ status: '201' });
    const requestId = String(request.body['id']);
    await eventually('the instance is connected', async () => {
      const { body } = await world.asAdmin('get', `/v1/projects/${projectId}/instances`).expect(200);
      return body.items.length > 0;
    });
    const started = await docs.execute('startRollout', {
      replace: { REQUEST_ID: requestId, [placeholders.HASH.value]: String(request.body['hash']) },
    });
    expect(started).toMatchObject({ body: { state: 'running' } });

    await new Rollouts(world, { id: projectId, name: 'shop', apiKey }).waitFor(requestId, { state: 'finished' });
    const rollout = await docs.execute('getRollout', { parameters: { requestId } });
    expect(rollout).toMatchObject({ status: '200', body: { state: 'finished' } });
    const read = await docs.execute('readConfig', { parameters: { apiKey, key: 'database.primary' } });
    expect(read).toMatchObject({ status: '200', body: { version: 2, content: { port: 6432 } } });
    expect(await stopInstance()).toMatch(/5432.*6432/s);

    const preview = await docs.execute('createChangeset', { example: 'Dry run', replace: { PROJECT_ID: projectId } });
    expect(preview).toMatchObject({ status: '200' });
    expect(await docs.execute('importConfigs', { parameters: { projectId } })).toMatchObject({ status: '200' });
    expect(docs.browserErrors).toEqual([]);
  });

  it('shows the exact text of numbers, so that a content can be copied into an update', async () => {
    const project = await world.aProject();
    const schema = await world.aSchema({});
    const content = String.raw`{"channel":1253261109769874438,"ratio":1.10,"2":[],"1":{"text":"a, \"b\": [{ }]"}}`;
    const path = `/v1/projects/${project.id}/configs`;
    const body = `{"key":"bot","schemaId":"${schema.id}","content":${content}}`;
    await world.asAdmin('post', path).type('json').send(body).expect(201);
    const read = () => world.http('get', `/v1/read/${project.apiKey}/bot`).expect(200);
    const { text: stored } = await read();

    await docs.load();
    const { text } = await docs.execute('readConfig', { parameters: { apiKey: project.apiKey, key: 'bot' } });
    expect(text).toContain('\n    "channel": 1253261109769874438,\n    "ratio": 1.10\n');
    expect(text).toBe(indentJson(stored));
  });

  it('shows a curl command and the event schemas for a watch, and no Execute button', async () => {
    const watch = await docs.expand('watchByPath');
    expect(await watch.locator('.highlight-code').innerText()).toContain('id: 42\nevent: change');
    await watch.getByRole('tab', { name: 'Schema' }).click();
    await watch.getByText('ChangeEventDto', { exact: true }).first().waitFor();
    expect(await watch.innerText()).toContain(`curl -N ${world.url}/v1/watch/API_KEY`);
    expect(await watch.getByRole('button', { name: 'Execute' }).count()).toBe(0);
  });
});
