import { once } from 'node:events';
import { request as httpRequest } from 'node:http';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { constants, createBrotliCompress } from 'node:zlib';
import { repeated } from '../large-contents';
import type { RawRequest } from '../raw-client';
import { mebibyte } from '../small-heap-node';
import { type LimitCases, long, quick } from './limit-case';
import { fieldsOf, type LimitScene, text, times } from './limit-scene';

const importOf = ({ project }: LimitScene, body: NonNullable<RawRequest['body']>): RawRequest => ({
  method: 'POST',
  path: `${project.path}/import`,
  body,
});

async function cgRefusesFile(scene: LimitScene, name: string, content: string, reason: string): Promise<void> {
  scene.commandLine.write(name, content);
  await scene.cgRefuses(`cg set app -f ${name} --expand`, reason);
}

export const fileCases: LimitCases = {
  'File or standard input for `cg`; file for the console': quick(async (scene, limit) => {
    const reason = `is larger than ${limit / mebibyte} MiB`;
    await scene.commandLine.bash('mkdir configs', {});
    scene.commandLine.write('configs/large.yaml', text(limit + 1));
    await scene.cgRefuses('cg set app -f configs/large.yaml', `configs/large.yaml ${reason}`);
    await scene.cgRefuses('cg apply configs', `configs/large.yaml: The file ${reason}`);
    await scene.cgRefuses('cg agent --config configs/large.yaml', `configs/large.yaml: The file ${reason}`, 2);
    await scene.commandLine.bash('mv configs/large.yaml configs/.schemas.yaml', {});
    await scene.cgRefuses('cg apply configs', `.schemas.yaml: The file ${reason}`);
    await scene.commandLine.bash('mv configs/.schemas.yaml configs/.files.yaml', {});
    await scene.cgRefuses('cg apply configs', `.files.yaml: The file ${reason}`, 2);
    // These inputs never end.
    await scene.cgRefuses('yes | cg secret set db', `Standard input ${reason}`);
    await scene.cgRefuses('cg schema create app -f <(yes)', reason);
  }),
  'Content of a file for `cg`, as JSON': quick(async (scene, limit) => {
    const reason = `The content is larger than ${limit / mebibyte} MiB`;
    await cgRefusesFile(scene, 'long.yaml', `a: ${text(limit)}`, `long.yaml: ${reason}`);
    // Parsing this file would exceed the cap on memory.
    const keys = times(limit / 8, (n) => `key${n} = 1\n`).join('');
    await cgRefusesFile(scene, 'wide.toml', keys, `wide.toml: ${reason}`);
  }),
  'Nesting depth of a JSON, YAML or TOML file': quick(async (scene, limit) => {
    const list = '['.repeat(100 * limit) + ']'.repeat(100 * limit);
    const files = { 'deep.json': list, 'deep.yaml': list, 'deep.toml': `a = ${list}` };
    for (const [name, content] of Object.entries(files))
      await cgRefusesFile(scene, name, content, `at most ${limit} levels`);
  }),
  'YAML file with its aliases expanded': quick((scene, limit) => {
    const doublings = times(40, (n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`);
    return cgRefusesFile(scene, 'aliases.yaml', ['a0: &a0 x', ...doublings].join('\n'), `longer than ${limit}`);
  }),
  'Value of a `.env` file with its references expanded': quick((scene, limit) => {
    const doublings = times(40, (n) => `A${n + 1}=\${A${n}}\${A${n}}`);
    return cgRefusesFile(scene, 'app.env', ['A0=x', ...doublings].join('\n'), `length of ${limit / mebibyte} MiB`);
  }),
  'Consul or ConfigMap export for `cg import`': long(async (scene, limit) => {
    for (const source of ['consul', 'configmap'])
      await scene.cgRefuses(`yes | cg import ${source} - --out out`, `is larger than ${limit / mebibyte} MiB`);
    // Comparing each key with all earlier ones would exceed the cap on CPU time.
    const entries = times(50_000, (n) => `  key${n}: x\n`).join('');
    scene.commandLine.write('wide.yaml', `kind: ConfigMap\ndata:\n${entries}  key0: x\n`);
    await scene.cgRefuses('cg import configmap wide.yaml --out out', 'duplicate key');
  }),
  'Import file': long(async (scene, limit) => {
    // The body must be small enough to arrive in time, however slowly the node decompresses it.
    const spaces = Buffer.alloc(mebibyte, ' ');
    const compressor = createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 4 } });
    const body = await buffer(Readable.from(times(limit / mebibyte + 1, () => spaces)).pipe(compressor));
    const request = { ...importOf(scene, body), headers: { 'content-encoding': 'br' } };
    await scene.refuses(request, 413, `larger than ${limit} bytes`, 60);
  }),
  'Configs and schemas per import file': long(async (scene, limit) => {
    const file = `{"format":1,"schemas":{${repeated(limit + 1, (n) => `"s${n}":true`)}},"configs":{}}`;
    await scene.refuses(importOf(scene, file), 413, `more than ${limit} entries`, 60);
  }),
  'One config or schema in an import file, as written': long((scene, limit) => {
    const file = { format: 1, configs: { large: { schema: scene.schema.name, content: text(2 * limit) } } };
    return scene.refuses(importOf(scene, JSON.stringify(file)), 413, `longer than ${limit} characters`);
  }),
  'New schemas per import file': long((scene, limit) => {
    const file = { format: 1, schemas: fieldsOf(32, () => ({ title: text(limit / 32) })), configs: {} };
    return scene.refuses(importOf(scene, JSON.stringify(file)), 413, `more than ${limit} characters`);
  }),
  'Concurrent imports per node': quick(async (scene, limit) => {
    const { url, token } = scene.node.client;
    const file = '{"format":1,"configs":{}}';
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json', expect: '100-continue' };
    const uploads = times(limit, () => httpRequest(`${url}${scene.project.path}/import`, { method: 'POST', headers }));
    try {
      // The node asks for the body once the import has begun.
      await Promise.all(uploads.map((upload) => once(upload, 'continue')));
      await scene.refuses(importOf(scene, file), 503, `already running ${limit} imports`);
    } finally {
      await Promise.all(uploads.map((upload) => once(upload.end(file), 'response')));
    }
  }),
};
