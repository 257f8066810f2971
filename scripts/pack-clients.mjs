// Packs cg, the SDKs and the adapters into dist/downloads, which a node serves at /downloads/. All nodes of a version
// must serve the same bytes, so they do not depend on the time, the machine or the version of npm.
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { packWheel } from './pack-wheel.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const dist = join(root, 'dist');
const downloads = join(dist, 'downloads');
const npmFile = /(\.js|\.d\.ts|^package\.json|^README\.md|^LICENSE|^LICENSES\.txt)$/;
const goFile = /^(?!testdata\b).*((?<!_test)\.go|^go\.mod|^README\.md)$/;
const javaFile = /\.(java|factories|imports|json|properties)$/;

export async function packClients() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const license = readFileSync(join(root, 'LICENSE'));
  const npmFolders = ['apps/cli', ...readdirSync(join(dist, 'libs')).map((name) => `libs/${name}`)]
    .map((folder) => join(dist, folder))
    .filter((folder) => existsSync(join(folder, 'package.json')));
  const npm = await Promise.all(npmFolders.map(packNpmPackage));
  const python = packWheel(join(root, 'libs/python'), version, license);
  const go = await packGoModule(license);
  const java = await packJavaProject(license);

  mkdirSync(downloads, { recursive: true });
  for (const { file, content } of [...npm, python, go, java]) writeDownload(file, content);
  writeDownload('index.html', Buffer.from(renderIndex({ version, npm, python, go, java })));
  // Only the wheel has the version in its name, so a new one does not overwrite the old one.
  const oldWheels = readdirSync(downloads).filter((file) => file.endsWith('.whl') && file !== python.file);
  for (const file of oldWheels) rmSync(join(downloads, file), { force: true });
}

async function packNpmPackage(folder) {
  const { name, description } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const file = `${name.slice(1).replace('/', '-')}.tgz`;
  return { file, description, content: await packArchive('package', readFiles(folder, npmFile)) };
}

async function packGoModule(license) {
  const files = [{ path: 'LICENSE', body: license }, ...readFiles(join(root, 'libs/go'), goFile)];
  return { file: 'config-guardian-go.tgz', content: await packArchive('guardian', files) };
}

async function packJavaProject(license) {
  const folder = join(root, 'libs/java');
  const project = ['README.md', 'pom.xml'].map((path) => ({ path, body: readFileSync(join(folder, path)) }));
  const sources = readFiles(join(folder, 'src/main'), javaFile).map(({ path, body }) => ({
    path: `src/main/${path}`,
    body,
  }));
  const files = [{ path: 'LICENSE', body: license }, ...project, ...sources];
  return { file: 'config-guardian-java.tgz', content: await packArchive('config-guardian-java', files) };
}

const readFiles = (folder, pattern) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => pattern.test(path))
    .sort()
    .map((path) => ({ path, body: readFileSync(join(folder, path)) }));

async function packArchive(topFolder, files) {
  const entries = files.map(({ path, body }) => {
    const mode = body.toString('utf8', 0, 2) === '#!' ? 0o755 : 0o644;
    return { header: { name: `${topFolder}/${path}`, size: body.length, mode, mtime: new Date('2000-01-01') }, body };
  });
  // Compressed output differs between builds of zlib, so the data is only stored.
  const archive = gzipSync(await packTar(entries), { level: 0 });
  // This header byte names the operating system, and 255 means unknown.
  archive[9] = 255;
  return archive;
}

const renderLink = ({ file }) => `<a href="${file}">${file}</a>`;

const renderIndex = ({ version, npm, python, go, java }) => `<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Config Guardian downloads</title>
<h1>Config Guardian downloads</h1>
<p>These files have version ${version}, and change when the node is upgraded. To pin a version, download the file, commit it, and install that copy.</p>
<h2>Node.js</h2>
<ul>
${npm.map((item) => `<li>${renderLink(item)}: ${item.description}</li>`).join('\n')}
</ul>
<p>Download a file, run <code>npm install ./FILE</code>, and commit the file with your service. For cg, add <code>--global</code> instead. Each adapter needs the client package too.</p>
<h2>Python</h2>
<p>Download ${renderLink(python)}, and run <code>pip install ./FILE</code> or <code>uv add ./FILE</code>.</p>
<h2>Go</h2>
<p>Unpack ${renderLink(go)} into <code>third_party/</code>, and run <code>go mod edit -require config-guardian.invalid/guardian@v0.0.0 -replace config-guardian.invalid/guardian=./third_party/guardian</code>.</p>
<h2>Java and Spring Boot</h2>
<p>Unpack ${renderLink(java)}, and run <code>mvn -f config-guardian-java install</code>, or deploy it to your company's Maven repository. Then depend on <code>invalid.configguardian:config-guardian:${version}</code>.</p>
`;

function writeDownload(name, content) {
  const path = join(downloads, name);
  if (existsSync(path) && readFileSync(path).equals(content)) return;
  writeFileSync(`${path}.${process.pid}.new`, content);
  renameSync(`${path}.${process.pid}.new`, path);
}
