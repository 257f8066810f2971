import { hashPassword } from '../../../apps/server/src/access/users/password';
import { resetPassword } from '../../../apps/server/src/access/users/commands/reset-password.command';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { expectProblem } from '../../support/http/problem';
import { type Session, unique, type World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let user: Session;
beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => void (user = await world.aUser()));

const password = 'nine purple lanterns';
const me = (credential: Pick<Session, 'accessToken'>) => world.as(credential, 'get', '/v1/auth/me');
const change = (actor: Session, body: object) => world.as(actor, 'patch', `/v1/users/${user.userId}`).send(body);
const createToken = (owner: Session, name = unique('token')) =>
  world.as(owner, 'post', `/v1/users/${owner.userId}/tokens`).send({ name });
const anApiToken = async (owner: Session) => ({ accessToken: (await createToken(owner).expect(201)).body.token });

describe('a logout', () => {
  const logOut = () => world.http('post', '/v1/auth/logout').send({ refreshToken: user.refreshToken }).expect(204);

  it('ends the access token for reads at every consistency level, and for writes', async () => {
    const project = await world.aProject();
    await world.asAdmin('post', `/v1/projects/${project.id}/roles`).send({ userId: user.userId, role: 'editor' });
    const { key } = await world.aConfig(project, await world.aSchema());
    const write = () =>
      world
        .as(user, 'put', `/v1/projects/${project.id}/configs/${key}`)
        .set('If-Match', '*')
        .send({ content: { port: 1 } });
    await write().expect(200);
    await logOut();
    const localRead = world.as(user, 'get', '/v1/auth/me?consistency=local');
    for (const response of await Promise.all([me(user), localRead, write(), createToken(user)]))
      expectProblem(response, 401, 'unauthenticated');
  });

  it('leaves other sessions and API tokens valid', async () => {
    const credentials = [await world.logIn(user.email, user.password), await anApiToken(user)];
    await logOut();
    for (const credential of credentials) await me(credential).expect(200);
  });
});

describe('a new password', () => {
  it('ends access tokens, and leaves API tokens valid', async () => {
    const apiToken = await anApiToken(user);
    await change(world.admin, { password }).expect(200);
    expectProblem(await me(user), 401, 'unauthenticated');
    await me(apiToken).expect(200);
  });

  it("revokes the user's API tokens with revokeTokens, and no one else's", async () => {
    const ownTokens = [await anApiToken(user), await anApiToken(user)];
    const otherToken = await anApiToken(await world.aUser());
    expectProblem(await change(world.admin, { revokeTokens: true }), 400, 'validation-failed');
    await change(world.admin, { password, revokeTokens: true }).expect(200);
    for (const token of ownTokens) expectProblem(await me(token), 401, 'unauthenticated');
    await me(otherToken).expect(200);
  });

  it('is refused if it is common', async () => {
    const creation = world
      .asAdmin('post', '/v1/users')
      .send({ email: `${unique('user')}@example.com`, password: 'password123' });
    for (const response of [await creation, await change(world.admin, { password: 'password123' })]) {
      const { errors } = expectProblem(response, 400, 'validation-failed');
      expect(errors).toMatchObject([{ pointer: '/password', message: expect.stringMatching(/^is too common/) }]);
    }
  });
});

it('a common password that is already stored still logs in', async () => {
  const stored = { userId: user.userId, passwordHash: await hashPassword('password123'), nodeId: 'node-1' };
  await world.app.get(ConsensusService).executeAsSystem(resetPassword, stored);
  await me(await world.logIn(user.email, 'password123')).expect(200);
});

it('changing your own email address requires your password', async () => {
  const email = `${unique('changed')}@example.com`;
  const { errors } = expectProblem(await change(user, { email }), 400, 'validation-failed');
  expect(errors).toMatchObject([{ pointer: '/currentPassword' }]);
  expectProblem(await change(user, { email, currentPassword: 'wrong' }), 401, 'invalid-credentials');
  await change(user, { email: user.email.toUpperCase(), name: 'Ada' }).expect(200);
  await change(user, { email, currentPassword: user.password }).expect(200);
  await me(await world.logIn(email, user.password)).expect(200);
});
