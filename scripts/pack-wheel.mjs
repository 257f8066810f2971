// Builds the Python SDK's wheel without Python. A pure wheel is a ZIP archive of the sources and some metadata files.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';

const packageName = 'config_guardian';
const wheelTag = 'py3-none-any';

export function packWheel(folder, release, license) {
  // PyPI rejects local versions, so a pin on this one can never match a stranger's package of the same name.
  const version = `${release}+node`;
  const info = `${packageName}-${version}.dist-info`;
  const sources = readdirSync(join(folder, packageName), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.py') || path === 'py.typed')
    .sort()
    .map((path) => ({ name: `${packageName}/${path}`, body: readFileSync(join(folder, packageName, path)) }));
  const wheel = `Wheel-Version: 1.0\nGenerator: config-guardian\nRoot-Is-Purelib: true\nTag: ${wheelTag}\n`;
  const files = [
    ...sources,
    { name: `${info}/LICENSE`, body: license },
    { name: `${info}/METADATA`, body: Buffer.from(renderMetadata(folder, version)) },
    { name: `${info}/WHEEL`, body: Buffer.from(wheel) },
  ];
  const record = `${files.map(toRecordLine).join('')}${info}/RECORD,,\n`;
  return {
    file: `${packageName}-${version}-${wheelTag}.whl`,
    content: zip([...files, { name: `${info}/RECORD`, body: Buffer.from(record) }]),
  };
}

function renderMetadata(folder, version) {
  const path = join(folder, 'pyproject.toml');
  const project = readFileSync(path, 'utf8');
  const field = (name) => {
    const value = new RegExp(`^${name} = "([^"]+)"`, 'm').exec(project)?.[1];
    if (value === undefined) throw new Error(`${path} needs a line of the form ${name} = "...".`);
    return value;
  };
  return `Metadata-Version: 2.1
Name: ${field('name')}
Version: ${version}
Summary: ${field('description')}
License: Apache-2.0
Requires-Python: ${field('requires-python')}
Description-Content-Type: text/markdown

${readFileSync(join(folder, 'README.md'), 'utf8')}`;
}

const toRecordLine = ({ name, body }) =>
  `${name},sha256=${createHash('sha256').update(body).digest('base64url')},${body.length}\n`;

function littleEndian(size, value) {
  const bytes = Buffer.alloc(size);
  bytes.writeUIntLE(value, 0, size);
  return bytes;
}

/** Stores the files uncompressed and with a fixed time, so that every build has the same bytes. */
function zip(files) {
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const file of files) {
    const entry = Buffer.concat([Buffer.from('PK\x03\x04'), commonHeader(file), Buffer.from(file.name), file.body]);
    entries.push(entry);
    directory.push(directoryHeader(file, offset));
    offset += entry.length;
  }
  return Buffer.concat([
    ...entries,
    ...directory,
    Buffer.from('PK\x05\x06'),
    Buffer.alloc(4), // disk numbers
    littleEndian(2, files.length), // on this disk
    littleEndian(2, files.length), // in total
    littleEndian(4, Buffer.concat(directory).length),
    littleEndian(4, offset),
    Buffer.alloc(2), // comment length
  ]);
}

const commonHeader = ({ name, body }) =>
  Buffer.concat([
    littleEndian(2, 20), // needs ZIP 2.0
    Buffer.alloc(6), // no flags, no compression, midnight
    littleEndian(2, 0x2821), // 2000-01-01
    littleEndian(4, crc32(body)),
    littleEndian(4, body.length), // stored size
    littleEndian(4, body.length), // original size
    littleEndian(2, Buffer.byteLength(name)),
    Buffer.alloc(2), // extra field length
  ]);

const directoryHeader = (file, offset) =>
  Buffer.concat([
    Buffer.from('PK\x01\x02'),
    Buffer.of(20, 3), // made by ZIP 2.0 on Unix
    commonHeader(file),
    Buffer.alloc(8), // comment length, disk number, internal and DOS attributes
    littleEndian(2, 0o100644),
    littleEndian(4, offset),
    Buffer.from(file.name),
  ]);
