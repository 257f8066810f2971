// Packs cg, the SDK and its adapters into dist/downloads, which a node serves at /downloads/. All nodes of a version
// must serve the same bytes, so they do not depend on the time, the machine or the version of npm.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';

const dist = fileURLToPath(new URL('../dist', import.meta.url));
const packagedFile = /(\.js|\.d\.ts|^package\.json|^README\.md|^LICENSE|^LICENSES\.txt)$/;

export async function packClients() {
  const folders = ['apps/cli', ...readdirSync(join(dist, 'libs')).map((name) => `libs/${name}`)]
    .map((folder) => join(dist, folder))
    .filter((folder) => existsSync(join(folder, 'package.json')));
  mkdirSync(join(dist, 'downloads'), { recursive: true });
  const items = folders.map(async (folder) => {
    const { name, version, description } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
    const file = `${name.slice(1).replace('/', '-')}.tgz`;
    writeDownload(file, await packFolder(folder));
    return `<li><a href="${file}">${file}</a> (${version}): ${description}</li>`;
  });
  writeDownload('index.html', Buffer.from(renderIndex(await Promise.all(items))));
}

async function packFolder(folder) {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => packagedFile.test(path));
  const entries = paths.sort().map((path) => {
    const body = readFileSync(join(folder, path));
    const mode = body.toString('utf8', 0, 2) === '#!' ? 0o755 : 0o644;
    return { header: { name: `package/${path}`, size: body.length, mode, mtime: new Date('2000-01-01') }, body };
  });
  // Compressed output differs between builds of zlib, so the data is only stored.
  const archive = gzipSync(await packTar(entries), { level: 0 });
  // This header byte names the operating system, and 255 means unknown.
  archive[9] = 255;
  return archive;
}

const renderIndex = (items) => `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Config Guardian downloads</title>
<h1>Config Guardian downloads</h1>
<ul>\n${items.join('\n')}\n</ul>
<p>Download a file, run <code>npm install ./FILE</code>, and commit the file with your service. For cg, add <code>--global</code> instead. Each adapter needs the client package too.</p>
<p>These files change when the node is upgraded. To pin a version, download the file, commit it, and install that copy.</p>
`;

function writeDownload(name, content) {
  const path = join(dist, 'downloads', name);
  if (existsSync(path) && readFileSync(path).equals(content)) return;
  writeFileSync(`${path}.${process.pid}.new`, content);
  renameSync(`${path}.${process.pid}.new`, path);
}
