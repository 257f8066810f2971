import { existsSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { anyJsonSchemaId } from '@config-guardian/values';
import { CommandLine } from '../support/cli/command-line';
import { logIn, type Session } from '../support/node/remote-world';
import { aWorld, type World } from '../support/node/world';

interface Project {
  readonly id: string;
  readonly name: string;
  readonly parentName: string | null;
  readonly isProtected: boolean;
}

describe('the company of examples/company, and its everyday jobs', () => {
  const script = resolve('examples/company/set-up.sh');
  let world: World;
  let shell: CommandLine;

  beforeAll(async () => {
    world = await aWorld();
    shell = CommandLine.in(world);
  });
  afterAll(async () => {
    shell.remove();
    await world.close();
  });

  async function listAll<Item>(path: string, query: object = {}): Promise<readonly Item[]> {
    const items: Item[] = [];
    let cursor: string | undefined;
    do {
      const { body } = await world
        .asAdmin('get', path)
        .query({ ...query, limit: 200, cursor })
        .expect(200);
      items.push(...body.items);
      cursor = body.nextCursor ?? undefined;
    } while (cursor !== undefined);
    return items;
  }

  /** Counts the writes of a job. Logins and the node's own commands are not calls of the job. */
  async function countWrites(job: () => PromiseLike<unknown>): Promise<number> {
    const count = async (): Promise<number> => {
      const records = await listAll<{ command: string; actorId: string | null }>('/v1/audit');
      return records.filter(({ command, actorId }) => actorId !== null && !command.startsWith('session.')).length;
    };
    const before = await count();
    await job();
    return (await count()) - before;
  }

  const listProjects = () => listAll<Project>('/v1/projects', { include: 'environments' });
  const runScript = async (): Promise<void> => expect(await shell.bash(`'${script}'`, {})).toMatchObject({ code: 0 });
  const logInAs = (email: string): Promise<Session> =>
    logIn(world.url, email, shell.read(`credentials/${email}.password`).trim());

  async function idOf(name: string, parentName: string | null = null): Promise<string | undefined> {
    return (await listProjects()).find((project) => project.name === name && project.parentName === parentName)?.id;
  }

  it('is set up in 74 calls, and a second run changes no project and writes no credential', async () => {
    expect(await countWrites(runScript)).toBe(74);
    const projects = await listProjects();
    const templateCount = 6;
    expect(projects).toHaveLength((25 + templateCount) * 4);
    expect(projects.filter(({ isProtected }) => isProtected).map(({ name }) => name)).toEqual(
      Array(25 + templateCount).fill('production'),
    );
    const apiKeys = shell.read('credentials/api-keys.txt');
    expect(apiKeys.match(/cfg_/g)).toHaveLength(25 * 4);

    const handedOver = join(shell.folder, 'credentials/ada@acme.example.password');
    rmSync(handedOver);
    await runScript();
    expect([await listProjects(), shell.read('credentials/api-keys.txt')]).toEqual([projects, apiKeys]);
    expect(existsSync(handedOver)).toBe(false);
  }, 900_000);

  it('gives a new colleague the services of a team in two calls', async () => {
    const [email, password] = ['new@acme.example', 'correct horse battery'];
    const addColleague = async (): Promise<void> => {
      await shell.with({}, password, 'user', 'create', email, '--password-stdin');
      await shell.cg('team', 'add', 'payments', email);
    };
    expect(await countWrites(addColleague)).toBe(2);
    const { body } = await world.as(await logIn(world.url, email, password), 'get', '/v1/projects').expect(200);
    expect(body.items).toHaveLength(5 + 1);
  });

  it.each(['developer', 'token'])('lets a %s start a service with protected production in one call', async (name) => {
    const linus = await logInAs('linus@acme.example');
    const token = { name, scope: 'manage' };
    const { body } = await world.as(linus, 'post', `/v1/users/${linus.userId}/tokens`).send(token).expect(201);
    const caller = name === 'token' ? { accessToken: body.token } : linus;
    const request = { name, like: await idOf('payments-template') };
    expect(await countWrites(() => world.as(caller, 'post', '/v1/projects').send(request).expect(201))).toBe(1);
    expect(await listProjects()).toContainEqual(
      expect.objectContaining({ name: 'production', parentName: name, isProtected: true }),
    );
  });

  it('lets an editor add a config in one call, which in production is a change request', async () => {
    const editor = await world.aUser();
    await shell.cg('role', 'give', editor.email, 'editor', '-p', 'cart', '--all-environments');
    const config = { key: 'limits', schemaId: anyJsonSchemaId, content: { max: 1 } };
    const create = async (environment: string) =>
      world.as(editor, 'post', `/v1/projects/${await idOf(environment, 'cart')}/configs`).send(config);
    expect(await countWrites(async () => expect((await create('staging')).status).toBe(201))).toBe(1);
    expect((await create('production')).body).toMatchObject({ code: 'approval-required' });
    const items = [{ ...config, projectId: await idOf('production', 'cart'), operation: 'create' }];
    const open = () => world.as(editor, 'post', '/v1/requests').send({ title: 'Add limits', items }).expect(201);
    expect(await countWrites(open)).toBe(1);
  });
});
