import { detectFormat } from './file-formats';

it.each([
  ['checkout.json', '', 'json'],
  ['CHECKOUT.YAML', '', 'yaml'],
  ['.env', '', 'env'],
  ['config/.env.local', 'PORT=80', 'env'],
  ['-', '{"port": 80}', 'json'],
  ['-', 'port: 80', 'yaml'],
  ['-', '# ours\nexport PORT=80\n\nHOST=db', 'env'],
  ['-', 'a=b', 'yaml'],
  ['checkout.toml', 'a = 1', 'env'],
  ['checkout.txt', '[80]', 'json'],
])('detects the file %j with content %j as %s', (name, text, extension) => {
  expect(detectFormat(name, text)).toBe(extension);
});
