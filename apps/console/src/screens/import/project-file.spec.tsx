/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../../test/render-page';
import { queryClient } from '../../api/queries';
import type { Project, ProjectFamily } from '../../ui/project-family';
import { suggestKey } from './file-formats';
import { inspectFile, toProjectFile } from './project-file';

const base = { id: 'shop', parentId: null } as Project;
const family: ProjectFamily = {
  name: 'shop',
  current: base,
  parent: base,
  accessible: [base, { ...base, id: 'staging' }],
  inaccessible: [],
  hasEnvironments: true,
};
const inspect = (name: string, text: string) => inspectFile(new File([text], name));
const convert = async (...files: readonly ReturnType<typeof inspect>[]) =>
  toProjectFile(await Promise.all(files), 'shop', family);

describe('the files of an import', () => {
  beforeEach(() => {
    renderPage(null);
    mockApi({
      'GET /v1/projects/shop/configs?prefix=app.conf&limit=1': { items: [{ key: 'app.conf' }] },
      'GET /v1/projects/shop/configs/app.conf': { schemaId: 'text', content: { $template: '{{secret db}}' } },
      'GET /v1/schemas/text': { name: 'Text' },
    });
  });
  afterEach(() => jest.restoreAllMocks());

  it.each([
    ['app.YML', 'app'],
    ['app (1).json', 'app-1'],
    ['.env', 'env'],
    ['nginx.conf', 'nginx.conf'],
  ])('suggest for %s the key %s', (name, key) => expect(suggestKey(name)).toBe(key));

  it.each([
    ['\ufeffformat: 1\r\nconfigs: {}', true],
    ['format: "1"\nconfigs: {}', true],
    ['format: json\nconfigs: {}', false],
    ['format: 1\nport: 80', false],
  ])('recognize %j as an export: %s', async (text, isExport) =>
    expect(await inspect('a.yaml', text)).toMatchObject({ isExport }),
  );

  it.each([
    ["get a new schema instead of a deleted project's", 'other', 'shop.web~2'],
    ['share a schema without an owner with another environment', 'unowned', 'shop.web'],
  ])('%s', async (_behavior, stagingSchemaId, schema) => {
    mockApi({
      'GET /v1/projects/shop/configs?prefix=web&limit=1': { items: [] },
      'GET /v1/projects/staging/configs?prefix=web&limit=1': { items: [{ key: 'web' }] },
      'GET /v1/projects/staging/configs/web': { schemaId: stagingSchemaId, content: 1 },
      'GET /v1/schemas?q=shop.web&limit=200': {
        items: [{ id: 'unowned', name: 'shop.web', projectId: null }],
        nextCursor: null,
      },
      'GET /v1/auth/me': { isAdmin: true },
      'GET /v1/schemas/unowned': { name: 'shop.web' },
    });
    queryClient.clear();
    const { json } = await convert(inspect('web.json', '1'));
    expect(JSON.parse(json).configs).toEqual({ web: { schema, content: 1 } });
  });

  it('keep a template a template', async () => {
    const { json } = await convert(inspect('app.conf', 'password {{secret db}}'));
    expect(JSON.parse(json).configs).toEqual({
      'app.conf': { schema: 'Text', content: { $template: 'password {{secret db}}' } },
    });
  });

  it.each([
    ['app.conf.json', '1', /Several files have the key app.conf/],
    ['all.yaml', 'format: 1\nconfigs: {}', /Import it separately/],
    ['notes.unknown', '', /Select the format of notes.unknown/],
  ])('are rejected instead of dropping %s', (name, text, message) =>
    expect(convert(inspect('app.conf', 'a'), inspect(name, text))).rejects.toThrow(message),
  );
});
