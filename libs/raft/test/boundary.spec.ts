import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import ts from 'typescript';

const library = resolve(__dirname, '..');
const virtualFile = join(library, 'src', 'planted.ts');

/** Compiles an in-memory source file as part of the library, with the library's own tsconfig. */
function errorsIn(source: string, extraOptions: ts.CompilerOptions = {}): readonly string[] {
  const read = ts.readConfigFile(join(library, 'tsconfig.json'), (path) => ts.sys.readFile(path));
  const options = { ...ts.parseJsonConfigFileContent(read.config, ts.sys, library).options, ...extraOptions };
  const host = ts.createCompilerHost(options);
  const { getSourceFile, fileExists } = host;
  host.fileExists = (path) => path === virtualFile || fileExists(path);
  host.getSourceFile = (path, ...rest) =>
    path === virtualFile ? ts.createSourceFile(path, source, ts.ScriptTarget.ES2022) : getSourceFile(path, ...rest);
  const program = ts.createProgram([virtualFile], options, host);
  return ts
    .getPreEmitDiagnostics(program)
    .map((diagnostic) => ts.flattenDiagnosticMessageText(diagnostic.messageText, ' '));
}

describe('the library has no access to I/O', () => {
  it('compiles a file that is pure computation', () => {
    expect(errorsIn("import { nodeOf } from './identity';\nexport const node: string = nodeOf('1#a');\n")).toEqual([]);
  });

  it.each([
    ['the file system', "import { readFileSync } from 'node:fs';\nexport const read = readFileSync;\n"],
    ['timers', 'export const later = () => setTimeout(() => undefined, 1);\n'],
    ['the process', 'export const exit = () => process.exit(1);\n'],
    ['the console', "export const say = () => console.log('x');\n"],
    ['the network', "export const get = () => fetch('http://127.0.0.1');\n"],
    ['the performance clock', 'export const now = () => performance.now();\n'],
    ['Node buffers', "export const bytes = () => Buffer.from('x');\n"],
  ])('does not compile a file that uses %s', (_, source) => {
    expect(errorsIn(source).join('\n')).toMatch(/Cannot find (name|module)/);
  });

  it("is restricted only by its tsconfig: the same file compiles with Node's types", () => {
    const source =
      "import { readFileSync } from 'node:fs';\nexport const read = () => [readFileSync, process, console];\n";
    expect(errorsIn(source)).not.toEqual([]);
    expect(errorsIn(source, { types: ['node'] })).toEqual([]);
  });
});

/**
 * The type checker allows these because they are language built-ins. ESLint is an ES module, so it runs in a separate
 * process.
 */
const linter = `
  import { ESLint } from 'eslint';
  const eslint = new ESLint();
  const sources = JSON.parse(process.argv[1]);
  const rules = [];
  for (const source of sources) {
    const [{ messages }] = await eslint.lintText(source, { filePath: 'libs/raft/src/errors.ts' });
    rules.push(messages.map(({ ruleId, message }) => ruleId ?? message));
  }
  console.log(JSON.stringify(rules));
`;

/** Returns the lint rules that each source would break if it were a file in the library. */
function rulesBrokenBy(sources: readonly string[]): readonly string[][] {
  const call = ['--input-type=module', '--eval', linter, JSON.stringify(sources)];
  return JSON.parse(execFileSync(process.execPath, call, { cwd: resolve(library, '..', '..'), encoding: 'utf8' }));
}

describe('lint rules ban non-deterministic language built-ins', () => {
  const violations: readonly (readonly [string, string, string])[] = [
    ['Date', 'export const now = () => Date.now();\n', 'no-restricted-globals'],
    ['Date under another name', 'const Clock = Date;\nexport const now = new Clock(0);\n', 'no-restricted-globals'],
    ['promises', 'export const later = Promise.resolve(1);\n', 'no-restricted-globals'],
    ['Math.random', 'export const dice = () => Math.random();\n', 'no-restricted-properties'],
    ['random destructured from Math', 'export const { random } = Math;\n', 'no-restricted-properties'],
    ['async', 'export async function wait(): Promise<void> {}\n', 'no-restricted-syntax'],
    ['async arrows', 'export const wait = async () => 1;\n', 'no-restricted-syntax'],
    ['await', 'export const one = await (1 as unknown);\n', 'no-restricted-syntax'],
  ];
  const pureSource = 'export const half = (size: number) => Math.floor(size / 2);\n';
  let brokenRules: readonly string[][];

  beforeAll(() => {
    brokenRules = rulesBrokenBy([pureSource, ...violations.map(([, source]) => source)]);
  });

  it('accepts a file that is pure computation', () => {
    expect(brokenRules[0]).toEqual([]);
  });

  it.each(violations.map(([what, , rule], at) => [what, rule, at + 1] as const))('bans %s (%s)', (_, rule, at) => {
    expect(brokenRules[at]).toContain(rule);
  });
});
