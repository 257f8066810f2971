import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { CommandLine, waitForExit } from '../../support/cli/command-line';
import { sharedWorld } from '../../support/runner/shared-node';

const root = join(__dirname, '..', '..', '..');

describe('the start-up of cg get', () => {
  const reportLoadedCode = `
    const vm = require('node:vm');
    const { compileFunction } = vm;
    const sizes = {};
    vm.compileFunction = (source, parameters, options) => {
      sizes[options.filename] = source.length;
      return compileFunction(source, parameters, options);
    };
    process.on('exit', () => console.error(JSON.stringify({ sizes, builtIns: process.moduleLoadList })));`;

  // Always runs the bundle, because the standalone build cannot preload a script.
  it('loads no other command, no package but commander, and no slow built-in', async () => {
    const world = await sharedWorld();
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'app', { port: 80 });
    const user = CommandLine.in(world, project);
    user.write('report.cjs', reportLoadedCode);
    const args = ['--require', './report.cjs', join(root, 'dist/apps/cli/cg.js'), 'get', 'app#/port'];
    const { out, err } = await waitForExit(spawn(process.execPath, args, user.invocation([]).options));
    user.remove();

    expect(out).toBe('80\n');
    const { sizes, builtIns } = JSON.parse(err) as { sizes: Record<string, number>; builtIns: string[] };
    expect(Object.keys(sizes).filter((name) => /\.commands?\.js|node_modules\/(?!commander)/.test(name))).toEqual([
      'cg:apps/cli/src/commands/configs/get-config.command.js',
    ]);
    expect(Object.values(sizes).reduce((sum, size) => sum + size)).toBeLessThan(130_000);
    const slowBuiltIn = /^NativeModule (child_process|crypto|inspector|perf_hooks|tls|zlib|.*undici)$/;
    expect(builtIns.filter((name) => slowBuiltIn.test(name))).toEqual([]);
  });
});
