// Builds the directory /cg, which runs in any Linux container under that path: the standalone cg, a shell, and their
// libraries. These come from this machine, which must be Debian or Ubuntu. Run by `npm run build:standalone`.
import { chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const libraryPath = '/cg/lib';
const shell = '/bin/dash';
/** The packages that the shell and the libraries belong to. */
const packages = ['dash', 'libatomic1', 'libc6', 'libgcc-s1', 'libstdc++6'];
/** The copyright files of those packages refer to these texts. */
const commonLicences = ['LGPL-2.1', 'GPL-2', 'GPL-3'];

/** `standalone` is the directory with cg and its licences. `run` runs a program and returns its output. */
export function buildPortable(standalone, target, run) {
  mkdirSync(join(target, 'lib'), { recursive: true });
  const programs = { cg: join(standalone, 'cg'), sh: shell };
  for (const [name, source] of Object.entries(programs)) {
    for (const [library] of run('ldd', source).matchAll(/\/\S+(?= \(0x)/g))
      copyProgram(library, join(target, 'lib', basename(library)));
    const program = join(target, name);
    copyProgram(source, program);
    const loader = basename(run('patchelf', '--print-interpreter', program).trim());
    run('patchelf', '--set-interpreter', join(libraryPath, loader), program);
    // Unlike RUNPATH, RPATH wins over the container's LD_LIBRARY_PATH, and also applies to the libraries' own imports.
    run('patchelf', '--force-rpath', '--set-rpath', libraryPath, program);
  }
  const licences = [
    readFileSync(join(standalone, 'LICENSES.txt'), 'utf8'),
    ...packages.map((name) => describePackage(name, run)),
    ...commonLicences.map((name) => readFileSync(join('/usr/share/common-licenses', name), 'utf8')),
  ];
  writeFileSync(join(target, 'LICENSES.txt'), licences.join('\n\n'));
  // The container's user is unknown, so the umask of the build must not matter.
  run('chmod', '-R', 'a+rX', target);
}

function copyProgram(source, target) {
  copyFileSync(source, target);
  chmodSync(target, 0o755);
}

function describePackage(name, run) {
  const format = '${source:Package}=${source:Version}\n';
  const [source] = run('dpkg-query', '--show', '--showformat', format, name).split('\n');
  const [, system] = /^PRETTY_NAME="(.*)"$/m.exec(readFileSync('/etc/os-release', 'utf8'));
  const copyright = readFileSync(join('/usr/share/doc', name, 'copyright'), 'utf8');
  return `${name}\n${'='.repeat(name.length)}\n\nFrom ${system}. Source code: apt-get source ${source}\n\n${copyright}`;
}
