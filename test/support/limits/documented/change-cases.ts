import { randomUUID } from 'node:crypto';
import type { RawRequest } from '../raw-client';
import { type LimitCases, long, quick } from './limit-case';
import { fieldsOf, type LimitScene, post, put, risky, times, tomorrow, tooManyItems } from './limit-scene';

const schedule = (items: readonly object[], fields: object = {}): RawRequest =>
  post('/v1/requests', { title: 'Later', items, publishAt: tomorrow(), ...fields });

const protect = ({ project }: LimitScene, options: object): RawRequest =>
  put(`${project.path}/protection`, { approvals: 1, ...options });

const patchItem = ({ project }: LimitScene, key: string, patch: readonly object[]): object => ({
  projectId: project.id,
  key,
  operation: 'patch',
  patch,
});

const replace = (path: string): object => ({ op: 'replace', path, value: 2 });

const changeTemporarily = (scene: LimitScene, key: string, path: string): RawRequest =>
  post(risky('/v1/requests'), { title: 'For now', items: [patchItem(scene, key, [replace(path)])], until: tomorrow() });

/** Creates a config with a list, and replaces the first entry of that list temporarily. */
async function createTemporaryList(scene: LimitScene, key: string, length: number): Promise<void> {
  await scene.accepts(scene.createConfig(key, { list: times(length, () => 1), other: 1 }));
  await scene.accepts(changeTemporarily(scene, key, '/list/0'));
}

const changeOther = (scene: LimitScene, keys: readonly string[]): RawRequest =>
  post('/v1/changesets', { title: 'Other', items: keys.map((key) => patchItem(scene, key, [replace('/other')])) });

const setStages = ({ project }: LimitScene, stages: readonly object[], checks?: readonly object[]): RawRequest =>
  put(`${project.path}/safeguards`, { stages, checks });

const tooMuchWork = 'would take too long';

export const changeCases: LimitCases = {
  'Open or scheduled change requests per project': long((scene, limit) =>
    scene.allowsCount(limit, (n) => schedule([scene.createItem(`c${n}`)]), 409, 'too-many-requests'),
  ),
  'Edits per change request': long(async (scene, limit) => {
    type Saved = Readonly<Record<'id' | 'hash', string>>;
    let saved = await scene.accepts<Saved>(schedule([scene.createItem('app', 0)]));
    const edit = (n: number): RawRequest => ({
      ...schedule([scene.createItem('app', n + 1)], { hash: saved.hash }),
      method: 'PUT',
      path: `/v1/requests/${saved.id}`,
    });
    for (let n = 0; n < limit; n++) saved = await scene.accepts<Saved>(edit(n));
    await scene.refuses(edit(limit), 409, 'too-many-edits');
  }),
  'Comments per user and change request': long(async (scene, limit) => {
    const { id } = await scene.accepts(schedule([scene.createItem('app')]));
    await scene.allowsCount(
      limit,
      () => post(`/v1/requests/${id}/comments`, { text: 'Why?' }),
      409,
      'too-many-comments',
    );
  }),
  'Required approvals': quick((scene, limit) =>
    scene.allowsSize(limit, (approvals) => protect(scene, { approvals }), 400, '/approvals'),
  ),
  'Named approvers per project': quick((scene, limit) =>
    scene.refuses(protect(scene, { approvers: times(limit + 1, () => randomUUID()) }), 400, tooManyItems(limit)),
  ),
  'Undo window': quick((scene, limit) =>
    scene.allowsSize(limit, (undoHours) => protect(scene, { undoHours }), 400, '/undoHours'),
  ),
  'Unacknowledged emergency changes per user and project': long(async (scene, limit) => {
    await scene.accepts(protect(scene, {}));
    const create = (n: number): RawRequest =>
      post('/v1/changesets', { title: 'Now', emergency: 'An outage', items: [scene.createItem(`c${n}`)] });
    await scene.allowsCount(limit, create, 409, 'too-many-emergencies');
  }),
  'Running temporary changes per config': quick(async (scene, limit) => {
    await scene.accepts(
      scene.createConfig(
        'app',
        fieldsOf(limit + 1, () => 1),
      ),
    );
    for (let n = 0; n < limit; n++) await scene.accepts(changeTemporarily(scene, 'app', `/f${n}`));
    await scene.refuses(changeTemporarily(scene, 'app', `/f${limit}`), 409, `${limit} temporary`);
  }),
  'Operations per patch': quick(async (scene, limit) => {
    await scene.accepts(
      scene.createConfig(
        'app',
        fieldsOf(limit + 1, () => 1),
      ),
    );
    const patch = (count: number): RawRequest =>
      post('/v1/changesets', {
        title: 'Many',
        items: [
          patchItem(
            scene,
            'app',
            times(count, (n) => replace(`/f${n}`)),
          ),
        ],
      });
    await scene.allowsSize(limit, patch, 400, `1 to ${limit}`);
  }),
  'Change requests × their other projects, to delete a project': long(async (scene, limit) => {
    const others = await scene.createProjects(100);
    const itemsOf = (key: string): object[] => [scene.project, ...others].map((each) => scene.createItem(key, 1, each));
    await scene.acceptsAll(times(limit / others.length + 1, (n) => schedule(itemsOf(`c${n}`))));
    await scene.refuses({ method: 'DELETE', path: scene.project.path }, 409, 'Withdraw some');
  }),

  'Stages per rollout': quick((scene, limit) => {
    const stagesOf = (count: number): object[] => times(count, (n) => ({ percent: 101 - count + n, seconds: 60 }));
    return scene.allowsSize(limit, (count) => setStages(scene, stagesOf(count)), 400, '/stages');
  }),
  'Duration of a stage': quick((scene, days) =>
    scene.allowsSize(
      days * 86_400,
      (seconds) => setStages(scene, [{ percent: 100, seconds }]),
      400,
      '/stages/0/seconds',
    ),
  ),
  'Checks per rollout': quick((scene, limit) => {
    const checks = times(limit + 1, (n) => ({ name: `check ${n}`, query: 'up', min: 1 }));
    return scene.refuses(setStages(scene, [{ percent: 100, seconds: 60 }], checks), 400, tooManyItems(limit));
  }),

  // With one temporary change, the work is three times the size.
  'Work of an ordinary write': quick(async (scene, limit) => {
    await createTemporaryList(scene, 'large', limit / 2);
    await scene.refuses(changeOther(scene, ['large']), 413, tooMuchWork);
    await createTemporaryList(scene, 'small', limit / 4);
    await scene.accepts(changeOther(scene, ['small']));
  }),
  'Work of a new temporary change': quick(async (scene, limit) => {
    await createTemporaryList(scene, 'large', limit / 3);
    await scene.refuses(changeTemporarily(scene, 'large', '/list/1'), 413, tooMuchWork);
  }),
  'Work of an undo of several configs': long(async (scene, limit) => {
    const keys = ['a', 'b', 'c'];
    for (const key of keys) await scene.accepts(scene.createConfig(key, { list: times(limit / 9, () => 1), other: 1 }));
    const { index } = await scene.accepts<{ readonly index: number }>(changeOther(scene, keys));
    for (const key of keys) await scene.accepts(changeTemporarily(scene, key, '/list/0'));
    const { items, reverts } = await scene.accepts<Record<string, unknown>>(post(`/v1/activity/${index}/undo`));
    await scene.refuses(post(risky('/v1/changesets'), { title: 'Undo', items, reverts }), 413, tooMuchWork);
  }),
};
