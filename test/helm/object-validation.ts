import { createRequire } from 'node:module';
import { join } from 'node:path';
import ts from 'typescript';
import type { KubernetesObject } from './chart';
import { root } from './chart';

const packageOf = ({ apiVersion }: Pick<KubernetesObject, 'apiVersion'>): string =>
  `${apiVersion.startsWith('monitoring.coreos.com/') ? '@kubernetes-models/prometheus-operator' : 'kubernetes-models'}/${apiVersion}`;

type Model = new (object: unknown) => { validate(): void };

/** The model class for an object's kind, which carries its OpenAPI schema. */
function modelOf(object: KubernetesObject): Model {
  const Kind = (createRequire(__filename)(packageOf(object)) as Record<string, Model>)[object.kind];
  if (!Kind) throw new Error(`Unknown kind ${object.kind} in ${object.apiVersion}`);
  return Kind;
}
/** Throws if a field has an invalid value. */
export const validateObject = (object: KubernetesObject) => new (modelOf(object))(object).validate();

/**
 * Finds fields that Kubernetes does not define. The model validators ignore them, so compile the objects as typed
 * literals and let TypeScript's excess property check report them.
 */
export function unknownFields(objects: readonly KubernetesObject[]): readonly string[] {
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
