import { JwtService } from '@nestjs/jwt';
import { accessTokenOptions } from '../../../apps/server/src/access/auth/access-tokens';
import {
  type RemoteWorld,
  type Session,
  type TestProject,
  type TestSchema,
  unique,
} from '../../support/node/remote-world';

export const actorNames = [
  'system admin',
  'system admin API token',
  'backup token',
  'audit token',
  'project admin',
  'manage token',
  'editor',
  'viewer',
  'stranger',
  'nobody',
  'limited API key',
  'expired token',
  'deleted user',
] as const;
export type Actor = (typeof actorNames)[number];

export const signingSecret = { kid: 'known', secret: 'a secret that the test knows as well as the node' };

/** The fixtures of the matrix: one project and one caller of each kind. */
export interface MatrixFixture {
  readonly world: RemoteWorld;
  readonly project: TestProject;
  readonly schema: TestSchema;
  readonly viewer: Session;
  /** A user whose role is granted and revoked by the tests, but who sends no requests. */
  readonly guest: Session;
  readonly tokens: Readonly<Record<Actor, string | null>>;
}

export async function createMatrixFixture(world: RemoteWorld): Promise<MatrixFixture> {
  const [project, schema] = [await world.aProject(), await world.aSchema()];
  const projectAdmin = await world.aMember(project, 'admin');
  const editor = await world.aMember(project, 'editor');
  const viewer = await world.aMember(project, 'viewer');
  const stranger = await world.aUser();
  const deleted = await world.aMember(project, 'admin');
  await world.asAdmin('delete', `/v1/users/${deleted.userId}`).expect(204);
  const tokens = {
    'system admin': world.admin.accessToken,
    'system admin API token': await createApiToken(world, world.admin),
    'backup token': await createApiToken(world, world.admin, { scope: 'backup' }),
    'audit token': await createApiToken(world, world.admin, { scope: 'audit' }),
    'project admin': projectAdmin.accessToken,
    'manage token': await createApiToken(world, projectAdmin, { scope: 'manage' }),
    editor: editor.accessToken,
    viewer: viewer.accessToken,
    stranger: stranger.accessToken,
    nobody: null,
    'limited API key': await world.anApiKey(project, 'limited', ['orders']),
    'expired token': expiredToken(world.admin.userId),
    'deleted user': deleted.accessToken,
  };
  return { world, project, schema, viewer, guest: await world.aUser(), tokens };
}

export async function createApiToken(world: RemoteWorld, user: Session, limits: object = {}): Promise<string> {
  const input = { name: unique('program'), ...limits };
  const { body } = await world.as(user, 'post', `/v1/users/${user.userId}/tokens`).send(input).expect(201);
  return body.token;
}

function expiredToken(userId: string): string {
  const { kid: keyid, secret } = signingSecret;
  const exp = Math.floor(Date.now() / 1000) - 1;
  return new JwtService().sign({ exp }, { ...accessTokenOptions, secret, keyid, subject: userId });
}
