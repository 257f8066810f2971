import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type DocumentedStep,
  documentedUrl,
  normalizeOutputs,
  parseSessionSteps,
  runSession,
  withOutputs,
} from './documented-session';

const root = join(__dirname, '..', '..', '..');

/** A code block that the reader saves as a file, such as `js receiver.mjs`. */
const fileBlock = /^```\w+ ([\w.]+\.\w+)\n(.*?)^```$/gms;

/** Values that the guides ask the reader to copy from earlier output, and the commands that look them up. */
const placeholders: Readonly<Record<string, string>> = {
  REQUEST_ID: `$(cg requests | awk 'NR == 2 { print $1 }')`,
  CHANGE_NUMBER: `$(cg activity 2> /dev/null | awk 'NR == 1 { print $1 }')`,
  PROJECT_ID: `$(cg project list -o json | node -p 'JSON.parse(fs.readFileSync(0)).find(({ name }) => name === process.env.CG_PROJECT).id')`,
};

/**
 * Output that is kept out of the guides because it varies between runs: stream heartbeats, and the reminder to
 * promote, which lists environments in no fixed order.
 */
const unstableOutput = /^: .*\nage: \d+\nid: \d+\n\n|^Not yet promoted to any environment .*\n/gm;

export const readGuide = (path: string): string => readFileSync(join(root, path), 'utf8');

export const shellStep = (commands: string): DocumentedStep => ({ commands, output: '', start: 0, end: 0 });

export interface GuideOptions {
  /** Steps from other pages that this guide builds on. */
  readonly before?: readonly DocumentedStep[];
  /** Free ports to use instead of the fixed ports in the guide. */
  readonly ports?: Readonly<Record<number, number>>;
}

export interface GuideResult {
  readonly actual: readonly string[];
  readonly documented: readonly string[];
}

/** Follows the manual as a user would, in a directory that stands in for a built checkout. */
export class GuideReader {
  readonly #npmPrefix: string;

  constructor(
    private readonly directory: string,
    private readonly url: string,
  ) {
    this.#npmPrefix = join(directory, 'npm-global');
  }

  /** Installs `cg` with the command from the README, into a private npm prefix. Returns the command. */
  installCli(): string {
    const [command] = /^npm install --global .*$/m.exec(readGuide('README.md')) ?? [];
    if (command === undefined) throw new Error('README.md does not install cg');
    symlinkSync(join(root, 'dist'), join(this.directory, 'dist'));
    const { PATH, HOME } = process.env;
    const env = { PATH, HOME, SHLVL: '1', npm_config_prefix: this.#npmPrefix, npm_config_update_notifier: 'false' };
    execFileSync('bash', ['-c', command.replace(documentedUrl, this.url)], { cwd: this.directory, env, stdio: 'pipe' });
    return command;
  }

  /** Runs the steps in one shell and returns their output. Background jobs are stopped at the end. */
  async run(steps: readonly DocumentedStep[]): Promise<readonly string[]> {
    const setup = shellStep(`PATH="${this.#npmPrefix}/bin:$PATH"\ntrap 'kill $(jobs -p) 2> /dev/null' EXIT\n`);
    const [, ...outputs] = await runSession([setup, ...steps], { cwd: this.directory, url: this.url });
    return outputs;
  }

  /**
   * Saves the guide's files, runs its `sh session` blocks, and returns the actual and the documented output.
   * With UPDATE_SESSIONS=true, it first writes the actual output into the guide.
   */
  async follow(path: string, { before = [], ports = {} }: GuideOptions = {}): Promise<GuideResult> {
    const markdown = readGuide(path);
    const portPairs = Object.entries(ports).map(([fixed, free]) => [fixed, String(free)] as const);
    const useFreePorts = (text: string): string => replaceWords(text, portPairs);

    for (const [, name = '', content = ''] of markdown.matchAll(fileBlock))
      // oxlint-disable-next-line react/rules-of-hooks -- `useFreePorts` replaces text; it is not a React hook.
      writeFileSync(join(this.directory, name), useFreePorts(content.replaceAll(documentedUrl, this.url)));

    const steps = parseSessionSteps(markdown);
    const startSteps = steps.map((step, index) => {
      const commands = replaceWords(useFreePorts(step.commands), Object.entries(placeholders));
      if (isBackground(step)) return shellStep(startJob(commands, index));
      return shellStep(step.mode === 'setup' ? reportFailuresOnly(commands) : commands);
    });
    const collectSteps = steps.map((step, index) => shellStep(isBackground(step) ? collectJob(step, index) : ''));
    const outputs = (await this.run([...before, ...startSteps, ...collectSteps])).slice(before.length);
    const actual = steps.map((_, index) =>
      replaceWords(
        `${outputs[index]}${outputs[steps.length + index]}`.replace(unstableOutput, ''),
        portPairs.map(([fixed, free]) => [`:${free}`, `:${fixed}`]),
      ),
    );

    if (process.env['UPDATE_SESSIONS'] === 'true')
      writeFileSync(join(root, path), withOutputs(markdown, steps, actual));
    const documented = parseSessionSteps(readGuide(path)).map(({ output }) => output);
    return {
      actual: normalizeOutputs(actual),
      documented: normalizeOutputs(documented),
    };
  }
}

const replaceWords = (text: string, pairs: readonly (readonly [string, string])[]): string =>
  pairs.reduce((result, [word, value]) => result.replace(new RegExp(`\\b${word}\\b`, 'g'), () => value), text);

/** Guides omit the output of a `sh session setup` block, so it prints only the commands that fail. */
const reportFailuresOnly = (commands: string): string =>
  `trap 'echo "failed: $BASH_COMMAND" >&4' ERR\n{\n${commands}} 4>&1 > /dev/null 2>&1\ntrap - ERR\n`;

/** The reader runs a `sh session background` block in another terminal. Its output block covers the whole guide. */
const isBackground = ({ mode }: DocumentedStep): boolean => mode === 'background';

/** Every background command prints a line when it is ready. */
const startJob = (command: string, index: number): string =>
  `rm -f job-${index}.log\n${command.trim()} > job-${index}.log 2>&1 &\njob_${index}=$!\n${waitForLines(index, 1)}`;

const collectJob = ({ output }: DocumentedStep, index: number): string =>
  `${waitForLines(index, output.split('\n').length - 1)}{ kill $job_${index}; wait $job_${index}; } 2> /dev/null\n` +
  `cat job-${index}.log\n`;

/** Gives up after a minute, so that the test fails on the missing output instead of timing out. */
const waitForLines = (index: number, lines: number): string =>
  `for _ in {1..600}; do (( $(cat job-${index}.log 2> /dev/null | wc -l) >= ${lines} )) && break; sleep 0.1; done\n`;
