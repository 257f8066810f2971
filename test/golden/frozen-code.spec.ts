import { execFileSync } from 'node:child_process';

/** Applies the replacements to all sources in memory. This needs a process, because the parser does not load in Jest. */
function explainChanges(replacements: Readonly<Record<string, string>> = {}): string {
  const pairs = JSON.stringify(Object.entries(replacements));
  const edit = `(source) => ${pairs}.reduce((text, [from, to]) => text.replaceAll(from, to), source)`;
  const program = `require('./test/golden/frozen/fingerprints.ts').explainChanges(${edit})`;
  return execFileSync(process.execPath, ['-r', './test/sim/register.cjs', '-p', program], { encoding: 'utf8' }).trim();
}

describe('the code that replay reaches', () => {
  it('matches its fingerprints', () => {
    const explanation = explainChanges();
    if (explanation !== '') throw new Error(explanation);
  });

  it('is reported after an edit, with the command that reaches it, but not for types, layout or the version', () => {
    const reported = explainChanges({
      'maxListedNames} more`': 'maxListedNames} others`',
      'readonly string[]': 'ReadonlyArray<string>',
      "release = '": "release = '1",
      '\n  return ': '\n\n// A comment.\nreturn  ',
    });
    const edits = reported.split('\n').filter((line) => line.includes('.ts: '));
    expect(edits).toEqual([
      expect.stringMatching(/\/list-names\.ts: listNames has changed\. Replay reaches it through \w+ > .*listNames\.$/),
    ]);
  });

  it("includes a feature's references, which decide what a deletion removes", () => {
    const reported = explainChanges({ '[deletedWithProject(healthWindows)]': '[]' });
    expect(reported).toContain('change-health.feature.ts: changeHealthFeature has changed');
  });
});
