import { EventStream } from '../../support/delivery/event-stream';
import { sharedWorld } from '../../support/runner/shared-node';
import type { Session, TestProject, World } from '../../support/node/world';

let world: World;
let project: TestProject;
let viewer: Session;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  viewer = await world.aMember(project, 'viewer');
});

const open = (accessToken: string): Promise<EventStream> =>
  EventStream.open(`${world.url}/v1/projects/${project.id}/watch`, {
    headers: { Authorization: `Bearer ${accessToken}` },
  });

describe("a project member's watch stream", () => {
  it('delivers changes until the role is revoked', async () => {
    const stream = await open(viewer.accessToken);
    expect(stream.status).toBe(200);
    const { key } = await world.aConfig(project, await world.aSchema());
    await stream.first(1);
    expect(stream.events).toMatchObject([{ event: 'change', data: { key, version: 1, content: { port: 8080 } } }]);
    await world.asAdmin('delete', `/v1/projects/${project.id}/roles/${viewer.userId}`).expect(204);
    await world.aConfig(project, await world.aSchema());
    await stream.ended();
    expect(stream.events).toHaveLength(1);
  });

  it('ends with its session, and delivers no later change', async () => {
    const stream = await open(viewer.accessToken);
    expect(stream.status).toBe(200);
    await world.http('post', '/v1/auth/logout').send({ refreshToken: viewer.refreshToken }).expect(204);
    await world.aConfig(project, await world.aSchema());
    await stream.ended();
    expect(stream.events).toEqual([]);
  });

  it('returns 404 for a non-member', async () => {
    const nonMember = await world.aUser();
    const stream = await open(nonMember.accessToken);
    expect(stream.status).toBe(404);
    await stream.ended();
  });
});
