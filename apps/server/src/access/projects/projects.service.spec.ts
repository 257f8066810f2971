import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers, aProject, asRoot } from '../../../../../test/support/access/members';
import type { Settings } from '../../common/settings/settings';
import type { PageQuery, SearchQuery } from '../../common/http/pagination/page';
import { grantRole } from '../roles/commands/grant-role.command';
import { RolesService } from '../roles/roles.service';
import { MembershipsService } from './memberships.service';
import { ProjectsService } from './projects.service';
import { deleteUser } from '../users/commands/delete-user.command';

const settings = { maxResponseBytes: 1_000_000 } as Settings;
const contextOf = (actorId: string, idempotencyKey?: string) =>
  aContext({ actorId, ...(idempotencyKey && { commandId: idempotencyKey, fingerprint: idempotencyKey }) });
const page = (query: Partial<SearchQuery> = {}) => ({ limit: 50, ...query }) as SearchQuery & PageQuery;

function services() {
  const machine = aMachineWithMembers();
  const { consensus } = aConsensus(machine);
  return {
    machine,
    projects: new ProjectsService(consensus, settings),
    roles: new RolesService(consensus, settings),
    memberships: new MembershipsService(consensus, settings),
  };
}

describe('listing projects', () => {
  it('pages through the projects that the caller can see', () => {
    const { machine, projects } = services();
    for (const id of ['a', 'b', 'c', 'z']) aProject(machine, id);
    for (const projectId of ['a', 'z']) machine.run(grantRole, { projectId, userId: 'vic', role: 'editor' }, asRoot);
    const idsOf = (actor: string) => {
      const ids: string[][] = [];
      let cursor: string | null = null;
      do {
        const { items, nextCursor } = projects.list(page({ limit: 2, cursor: cursor ?? undefined }), contextOf(actor));
        ids.push(items.map(({ id }) => id));
        cursor = nextCursor;
      } while (cursor !== null);
      return ids;
    };
    expect(idsOf('root')).toEqual([['a', 'b'], ['c', 'shop'], ['z']]);
    expect(idsOf('vic')).toEqual([['a', 'shop'], ['z']]);
    expect(idsOf('stan')).toEqual([[]]);
  });

  it("includes the caller's role and supports search by name and description", () => {
    const { machine, projects } = services();
    aProject(machine, 'bank');
    expect(projects.list(page(), contextOf('vic')).items).toMatchObject([{ id: 'shop', myRole: 'viewer' }]);
    expect(projects.list(page({ q: 'SHOP' }), contextOf('root')).items).toMatchObject([{ id: 'shop', myRole: null }]);
    expect(projects.list(page({ q: 'nothing' }), contextOf('root')).items).toEqual([]);
  });

  it('rejects a malformed cursor', () => {
    expect(() => services().projects.list(page({ cursor: 'x' }), contextOf('root'))).toThrow('validation-failed');
  });
});

describe('ProjectsService', () => {
  it('returns the API key on creation, but not on a retry', async () => {
    const { projects } = services();
    const dto = { name: '  bank\t', description: 'money' };
    const first = await projects.create(dto, contextOf('root', 'once'));
    const { apiKey, ...withoutKey } = first;
    expect(apiKey).toMatch(/^cfg_/);
    expect(withoutKey).toMatchObject({
      name: 'bank',
      description: 'money',
      myRole: null,
      apiKeyHint: apiKey?.slice(-4),
    });
    expect(await projects.create(dto, contextOf('root', 'once'))).toEqual(withoutKey);
  });

  it("returns the old key's expiry on regeneration, and omits the new key on a retry", async () => {
    const { projects } = services();
    const first = await projects.regenerateApiKey('shop', { gracePeriodSeconds: 60 }, contextOf('adam', 'once'));
    expect(first).toMatchObject({ apiKey: expect.stringMatching(/^cfg_/), previousKeyExpiresAt: expect.any(String) });
    const again = await projects.regenerateApiKey('shop', { gracePeriodSeconds: 60 }, contextOf('adam', 'once'));
    expect(again).toEqual({ apiKeyHint: first.apiKeyHint, previousKeyExpiresAt: first.previousKeyExpiresAt });
    expect(await projects.regenerateApiKey('shop', {}, contextOf('adam'))).toMatchObject({
      previousKeyExpiresAt: null,
    });
  });

  it('returns more permissions for each higher role', () => {
    const { projects } = services();
    const permissionsOf = (actor: string) => projects.permissions('shop', contextOf(actor));
    expect(permissionsOf('vic')).toMatchObject({ role: 'viewer', isAdmin: false });
    expect(permissionsOf('root')).toMatchObject({ role: null, isAdmin: true });
    const [vic, edith, adam, root] = ['vic', 'edith', 'adam', 'root'].map((actor) => permissionsOf(actor).permissions);
    expect(vic).toEqual(['project.read', 'role.read', 'config.read', 'config.validate']);
    expect(edith).toEqual([...(vic ?? []), 'config.update']);
    expect(adam).toEqual(expect.arrayContaining([...(edith ?? []), 'config.create', 'role.grant', 'audit.read']));
    expect(root).toEqual([...(adam ?? []), 'project.delete']);
    expect(() => permissionsOf('stan')).toThrow('project-not-found');
  });
});

describe('project members', () => {
  it('are listed in pages, with their email addresses', () => {
    const { roles } = services();
    const first = roles.list('shop', page({ limit: 2 }));
    expect(first.items).toMatchObject([
      { userId: 'adam', email: 'adam@example.com', role: 'admin' },
      { userId: 'edith', role: 'editor' },
    ]);
    const rest = roles.list('shop', page({ limit: 2, cursor: first.nextCursor ?? '' }));
    expect(rest).toMatchObject({ items: [{ userId: 'vic' }], nextCursor: null });
  });

  it('are added by either ID or case-insensitive email address, but not both', async () => {
    const { roles } = services();
    const validationError = { code: 'validation-failed' };
    await expect(roles.grant('shop', { role: 'viewer' }, contextOf('adam'))).rejects.toMatchObject(validationError);
    const both = { userId: 'stan', email: 'stan@example.com', role: 'viewer' } as const;
    await expect(roles.grant('shop', both, contextOf('adam'))).rejects.toMatchObject(validationError);
    const unknown = { email: 'nobody@example.com', role: 'viewer' } as const;
    await expect(roles.grant('shop', unknown, contextOf('adam'))).rejects.toMatchObject({ code: 'user-not-found' });
    const granted = await roles.grant('shop', { email: ' Stan@Example.com', role: 'viewer' }, contextOf('adam'));
    expect(granted).toMatchObject({ userId: 'stan', email: 'stan@example.com', role: 'viewer' });
  });

  it('are returned unchanged on a retry, even if the user has since been deleted', async () => {
    const { machine, roles } = services();
    const dto = { email: 'stan@example.com', role: 'viewer' } as const;
    const first = await roles.grant('shop', dto, contextOf('adam', 'once'));
    machine.run(deleteUser, { userId: 'stan', ifMatch: null }, asRoot);
    expect(await roles.grant('shop', dto, contextOf('adam', 'once'))).toEqual(first);
  });
});

describe("a user's roles", () => {
  it("include project names, both in the list and in the current user's profile", () => {
    const { machine, memberships } = services();
    aProject(machine, 'bank');
    machine.run(grantRole, { projectId: 'bank', userId: 'vic', role: 'admin' }, asRoot);
    const bank = { projectId: 'bank', projectName: 'project bank', role: 'admin' };
    const shop = { projectId: 'shop', projectName: 'project shop', role: 'viewer' };
    expect(memberships.me(contextOf('vic'))).toMatchObject({
      id: 'vic',
      email: 'vic@example.com',
      roles: [bank, shop],
    });
    expect(memberships.me(contextOf('vic'))).not.toHaveProperty('passwordHash');
    const first = memberships.list('vic', page({ limit: 1 }));
    expect(first.items).toEqual([bank]);
    expect(memberships.list('vic', page({ cursor: first.nextCursor ?? '' }))).toEqual({
      items: [shop],
      nextCursor: null,
    });
    expect(() => memberships.list('nobody', page())).toThrow('user-not-found');
  });
});
