import { parseConfigFileName } from './local-configs';

it.each([
  ['web.json', { key: 'web', extension: 'json' }],
  ['web.v2.YML', { key: 'web.v2', extension: 'yml' }],
  ['.schemas.yaml', undefined],
  ['README.md', undefined],
  ['web.json.orig', undefined],
])('maps the file name %s to %j', (name, config) => {
  expect(parseConfigFileName(name)).toEqual(config);
});
