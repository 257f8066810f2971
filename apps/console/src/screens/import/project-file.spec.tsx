/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../../test/render-page';
import { inspectFile, suggestKey, toProjectFile } from './project-file';

const inspect = (name: string, text: string) => inspectFile(new File([text], name));
const convert = async (...files: readonly ReturnType<typeof inspect>[]) =>
  toProjectFile(await Promise.all(files), 'shop', 'shop');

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
