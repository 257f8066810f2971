import { join } from 'node:path';
import ts from 'typescript';
import { agentExamples, availableSets, type KubernetesObject, objectsIn, objectsOf, onlyOfKind, root } from './chart';
import { packageOf } from './object-validation';

/**
 * Finds fields that Kubernetes does not define. The model validators ignore them, so compile the objects as typed
 * literals and let TypeScript's excess property check report them.
 */
function unknownFields(objects: readonly KubernetesObject[]): readonly string[] {
  const file = join(root, 'test', 'helm', 'rendered-objects.ts');
  const source = objects
    .map(
      (object, n) =>
        `export const object${n}: import('${packageOf(object)}').I${object.kind} = ${JSON.stringify(object)};`,
    )
    .join('\n');
  const options: ts.CompilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    types: [],
  };
  const host = ts.createCompilerHost(options);
  const { readFile, fileExists, getSourceFile } = host;
  host.readFile = (path) => (path === file ? source : readFile(path));
  host.fileExists = (path) => path === file || fileExists(path);
  host.getSourceFile = (path, language, ...more) =>
    path === file ? ts.createSourceFile(path, source, language) : getSourceFile(path, language, ...more);
  const program = ts.createProgram([file], options, host);
  return ts.getPreEmitDiagnostics(program).map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}

it('finds no unknown field in the chart and the examples, other than one that the test misspells', () => {
  const others = ['agent-cronjob', 'agent-restart', 'backup'].flatMap((name) =>
    objectsIn(join(root, 'helm', 'examples', `${name}.yaml`)),
  );
  const set = onlyOfKind(objectsOf('production'), 'StatefulSet');
  const misspelled = { ...set, spec: { ...(set.spec as object), replica: 3 } };
  expect(unknownFields([...availableSets.flatMap(objectsOf), ...agentExamples, ...others, misspelled])).toEqual([
    expect.stringMatching(/'"replica"' does not exist/),
  ]);
});
