import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Option } from 'commander';
import { defineCommand, createRootCommand } from '../../terminal/define-command';
import { renderReference } from './cli-reference';

describe('the CLI reference', () => {
  const committed = readFileSync('docs/reference/cli.md', 'utf8');

  it('matches the commands (if not, run npm run generate -- cli)', () => {
    // Generated in a child process, because Jest cannot load the ES module that adds `cg completion`.
    const generated = execFileSync(process.execPath, ['scripts/write-cli-document.mjs', '--stdout']);

    expect(generated.toString()).toBe(committed);
  });

  it('has an example for every command, including cg completion', () => {
    expect(committed).toContain('cg completion bash');
    expect(committed).not.toContain('```sh\n```');
  });

  it("shows a command's arguments, options, notes and examples", () => {
    const command = defineCommand('get', 'Print a config', ['# As YAML', 'cg get app --format yaml'])
      .alias('show')
      .argument('<key>', 'Config key')
      .addOption(new Option('--format <name>', 'Format').choices(['json', 'yaml']).default('json'))
      .addHelpText('after', '\nSet CG_PROJECT or use --project.');

    const [, section] = renderReference(createRootCommand().commandsGroup('Read:').addCommand(command)).split(
      '## Read\n',
    );

    expect(section?.split('\n').filter((line) => line !== '')).toEqual([
      '### cg get',
      'Print a config. Alias: `show`.',
      '- `<key>`: Config key',
      '- `--format <name>`: Format (one of `json`, `yaml`; default `json`)',
      'Set `CG_PROJECT` or use `--project`.',
      '```sh',
      '# As YAML',
      'cg get app --format yaml',
      '```',
    ]);
  });

  it('describes an option that many commands share once, and keeps another meaning of its flag in place', () => {
    const root = createRootCommand().commandsGroup('Write:');
    for (const name of ['set', 'unset', 'edit', 'apply', 'promote'])
      root.addCommand(defineCommand(name, 'Write', [`cg ${name}`]).option('--yes', 'Accept all risks'));
    root.addCommand(defineCommand('delete', 'Delete', ['cg delete']).option('--yes', 'Confirm the deletion'));

    expect(renderReference(root).match(/^- .*`--yes`.*/gm)).toEqual([
      '- `--yes`: Accept all risks',
      ...Array<string>(5).fill('- [Shared](#shared-options): `--yes`'),
      '- `--yes`: Confirm the deletion',
    ]);
  });
});
