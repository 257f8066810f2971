/** Finds the code that replaying a log can run, by following each value from the state machine and the commands. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isPropertyName, nameOf, type Node, parseCode, walk } from './syntax-tree';

const root = join(__dirname, '..', '..', '..');

/** A top-level function, class, constant or statement. */
export interface Declaration {
  /** Relative to the repository. */
  readonly file: string;
  readonly name: string;
  readonly node: Node;
}

export interface FrozenDeclaration extends Declaration {
  /** The shortest chain of declarations that leads to this one, which is the last. */
  readonly reachedThrough: readonly string[];
}

interface Reference {
  readonly file: string;
  readonly name: string;
}

interface SourceModule {
  readonly declarations: Declaration[];
  /** The source's values that it imports or re-exports, by local name. Packages are omitted. */
  readonly imports: Map<string, Reference>;
}

const entryPoints: readonly Reference[] = [
  { file: 'test/support/node/every-feature.ts', name: 'createRegistry' },
  { file: 'apps/server/src/storage/consensus/state-machine.ts', name: 'StateMachine' },
];

/** The state machine reads only these fields of a feature. */
const replayedFeatureFields = new Set(['tables', 'commands', 'references', 'permissions', 'tokens']);
/** These fields of commands and tables serve the proposer and the database. New columns extend an `entity`. */
const unreplayedFields = new Set(['admit', 'isExemptFromBudget', 'contendsFor', 'budgeted', 'entity', 'redactionOf']);

/** These files list the commands, tables and references. They have no logic to lint or mutate. */
const isFeatureList = (file: string): boolean => /(\.feature|\/features)\.ts$/.test(file);

function isUnreplayedField(file: string, node: Node): boolean {
  if (node.type !== 'Property') return false;
  const name = nameOf(node.key);
  if (file.endsWith('.feature.ts')) return !replayedFeatureFields.has(name);
  const isPredecessor = name === 'before' && node.value.type === 'ObjectExpression' && hasCommandField(node.value);
  return isPredecessor || unreplayedFields.has(name);
}

const hasCommandField = ({ properties }: Node & { type: 'ObjectExpression' }): boolean =>
  properties.some((property) => property.type === 'Property' && nameOf(property.key) === 'command');

const aliases: Record<string, readonly string[]> = JSON.parse(readFileSync(join(root, '.swcrc'), 'utf8')).jsc.paths;

/** Returns undefined for a package. */
function resolveImport(from: string, specifier: string): string | undefined {
  if (!specifier.startsWith('.')) return aliases[specifier] && join(...aliases[specifier]);
  const path = join(dirname(from), specifier);
  return existsSync(join(root, `${path}.ts`)) ? `${path}.ts` : join(path, 'index.ts');
}

function declarationsOf(file: string, node: Node): readonly Declaration[] {
  switch (node.type) {
    case 'ExportNamedDeclaration':
      return node.declaration && node.exportKind !== 'type' ? declarationsOf(file, node.declaration) : [];
    case 'TSDeclareFunction':
      return [];
    case 'FunctionDeclaration':
    case 'ClassDeclaration':
      return [{ file, name: node.id!.name, node }];
    case 'VariableDeclaration':
      return node.declarations.flatMap((declarator) =>
        variablesIn(declarator.id).map((name) => ({ file, name, node: declarator })),
      );
    default:
      // Any other statement runs when the file loads, so it is named after the file.
      return [{ file, name: basename(file), node }];
  }
}

function parseModule(file: string, source: string): SourceModule {
  const module: SourceModule = { declarations: [], imports: new Map() };
  for (const node of parseCode(source, (item) => isUnreplayedField(file, item))) {
    if (node.type === 'ImportDeclaration') {
      const target = resolveImport(file, node.source.value);
      if (target === undefined || node.importKind === 'type') continue;
      for (const specifier of node.specifiers) {
        if (specifier.type !== 'ImportSpecifier') throw new Error(`${file}: import each value of ${target} by name.`);
        module.imports.set(specifier.local.name, { file: target, name: nameOf(specifier.imported) });
      }
    } else if (node.type === 'ExportNamedDeclaration' && !node.declaration) {
      const target = node.source ? resolveImport(file, node.source.value) : file;
      for (const { local, exported } of node.specifiers) {
        const isAlias = target !== file || nameOf(local) !== nameOf(exported);
        if (target !== undefined && isAlias)
          module.imports.set(nameOf(exported), { file: target, name: nameOf(local) });
      }
    } else if (node.type === 'ExportAllDeclaration') {
      throw new Error(`${file}: export each value of ${node.source.value} by name.`);
    } else {
      module.declarations.push(...declarationsOf(file, node));
    }
  }
  return module;
}

/** Includes local variables. One that shadows a top-level name only freezes too much. */
function variablesIn(code: Node): readonly string[] {
  const names = new Set<string>();
  walk(code, (node, parent, field) => {
    if (node.type === 'Identifier' && !isPropertyName(parent, field)) names.add(node.name);
  });
  return [...names];
}

export const readSource = (file: string): string => readFileSync(join(root, file), 'utf8');

export function findFrozenCode(read = readSource): readonly FrozenDeclaration[] {
  const modules = new Map<string, SourceModule>();

  function lookUp({ file, name }: Reference): readonly Declaration[] {
    if (!modules.has(file)) modules.set(file, parseModule(file, read(file)));
    const { imports, declarations } = modules.get(file)!;
    const imported = imports.get(name);
    return imported ? lookUp(imported) : declarations.filter((declaration) => declaration.name === name);
  }

  // Iterating a map also visits the entries that are added meanwhile, so this is a breadth-first search.
  const reached = new Map<Declaration, readonly string[]>(entryPoints.flatMap(lookUp).map((entry) => [entry, []]));
  const frozen: FrozenDeclaration[] = [];
  for (const [declaration, users] of reached) {
    const { file, name, node } = declaration;
    // Every chain would begin with the same lists.
    const chain = isFeatureList(file) ? [] : [...users, name];
    frozen.push({ ...declaration, reachedThrough: [...users, name] });
    for (const used of [...variablesIn(node), basename(file)].flatMap((variable) => lookUp({ file, name: variable })))
      if (!reached.has(used)) reached.set(used, chain);
  }
  return frozen;
}

export const findFrozenLogic = (): readonly FrozenDeclaration[] =>
  findFrozenCode().filter(({ file }) => !isFeatureList(file));

export const findFrozenFiles = (): readonly string[] => [...new Set(findFrozenLogic().map(({ file }) => file))];
