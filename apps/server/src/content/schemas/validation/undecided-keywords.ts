import * as Browser from '@hyperjump/browser';
import { addKeyword, getKeyword, Validation, type ValidationContext } from '@hyperjump/json-schema/experimental';
import * as Instance from '@hyperjump/json-schema/instance/experimental';
import type { JsonNode } from '@hyperjump/json-schema/instance/experimental';
import type { JsonValue } from '@config-guardian/values';
import { isUnknownString, mayEqualOneOf } from './unknown-strings';

/*
 * Three-valued validation for contents with unknown strings. A keyword that depends on the text of such a string is
 * undecided: it passes, and is counted. Keywords for which a passing subschema can be a reason to fail (`not`, `oneOf`,
 * `if`, `maxContains`) ignore a match that involved an undecided keyword. So content is rejected only if it is invalid
 * for every text. Without unknown strings, all keywords behave as specified.
 */
let undecidedCount = 0;

type Match = 'yes' | 'no' | 'maybe';

function passUndecided(): true {
  undecidedCount += 1;
  return true;
}

function match(schemaUri: string, instance: JsonNode, context: ValidationContext): Match {
  const countBefore = undecidedCount;
  if (!Validation.interpret(schemaUri, instance, context)) return 'no';
  return undecidedCount === countBefore ? 'yes' : 'maybe';
}

/** Evaluates a subschema without collecting its errors or annotations. */
const matchSilently = (schemaUri: string, instance: JsonNode, context: ValidationContext): Match =>
  match(schemaUri, instance, { ...context, plugins: [...context.ast.plugins] });

const isCountWithin = (matches: readonly Match[], min: number, max: number): boolean =>
  matches.filter((result) => result !== 'no').length >= min &&
  matches.filter((result) => result === 'yes').length <= max;

const keywordOf = <Compiled>(name: string) => getKeyword<Compiled>(`https://json-schema.org/keyword/${name}`);

function replaceInterpreter<Compiled, Context extends ValidationContext = ValidationContext>(
  name: string,
  interpret: (compiled: Compiled, instance: JsonNode, context: Context) => boolean,
): void {
  addKeyword({ ...keywordOf<Compiled>(name), interpret: interpret as never });
}

/** Wraps the keywords that are registered at this point. `formatNames` are the names of `format` in all drafts. */
export function addUndecidedKeywords(formatNames: readonly string[]): void {
  for (const name of ['pattern', 'minLength', 'maxLength', ...formatNames]) {
    const keyword = keywordOf(name);
    replaceInterpreter(name, (compiled, instance, context) =>
      isUnknownString(Instance.value(instance)) ? passUndecided() : keyword.interpret(compiled, instance, context),
    );
  }
  for (const name of ['enum', 'const']) addEqualityKeyword(name);
  replaceInterpreter<string>('not', (schemaUri, instance, context) => match(schemaUri, instance, context) !== 'yes');
  replaceInterpreter<readonly string[]>('oneOf', (schemaUris, instance, context) =>
    isCountWithin(
      schemaUris.map((schemaUri) => match(schemaUri, instance, context)),
      1,
      1,
    ),
  );
  addConditionalKeywords();
  replaceInterpreter<
    { readonly contains: string; readonly minContains: number; readonly maxContains: number },
    ValidationContext & { readonly evaluatedItems?: Set<number> }
  >('contains', ({ contains, minContains, maxContains }, instance, context) => {
    if (Instance.typeOf(instance) !== 'array') return true;
    const matches = Array.from(Instance.iter(instance), (item) => match(contains, item, context));
    for (const [index, result] of matches.entries()) if (result !== 'no') context.evaluatedItems?.add(index);
    return isCountWithin(matches, minContains, maxContains);
  });
}

/** In a linked schema, `enum` and `const` hold equality keys. */
function addEqualityKeyword(name: string): void {
  const keyword = keywordOf(name);
  addKeyword<readonly [check: unknown, keys: readonly string[]]>({
    id: keyword.id,
    compile: async (schema, ast, parent) => [
      await keyword.compile(schema, ast, parent),
      [Browser.value<string | string[]>(schema)].flat(),
    ],
    interpret: ([check, keys], instance, context) =>
      (mayEqualOneOf(keys, Instance.value<JsonValue>(instance)) && passUndecided()) ||
      keyword.interpret(check, instance, context),
  });
}

/** If the condition is undecided, one of the two branches must match. `else` checks that, since it knows both. */
function addConditionalKeywords(): void {
  type Branch = readonly [ifUri?: string, branchUri?: string];
  const [thenKeyword, elseKeyword] = [keywordOf<Branch>('then'), keywordOf<Branch>('else')];
  replaceInterpreter<Branch>('then', ([ifUri, thenUri], instance, context) => {
    if (ifUri === undefined || thenUri === undefined) return true;
    const condition = matchSilently(ifUri, instance, context);
    const applies = condition === 'maybe' ? matchSilently(thenUri, instance, context) !== 'no' : condition === 'yes';
    return !applies || Validation.interpret(thenUri, instance, context);
  });
  addKeyword<readonly [Branch, thenUri: string | undefined]>({
    id: elseKeyword.id,
    simpleApplicator: true,
    async compile(schema, ast, parent) {
      const thenSchema = Browser.has('then', parent) ? await Browser.step('then', parent) : undefined;
      const [, thenUri] = thenSchema ? await thenKeyword.compile(thenSchema as never, ast, parent) : [];
      return [await elseKeyword.compile(schema, ast, parent), thenUri];
    },
    interpret([[ifUri, elseUri], thenUri], instance, context) {
      if (ifUri === undefined || elseUri === undefined) return true;
      const condition = matchSilently(ifUri, instance, context);
      const applies =
        condition === 'maybe'
          ? matchSilently(elseUri, instance, context) !== 'no' ||
            (thenUri !== undefined && matchSilently(thenUri, instance, context) === 'no')
          : condition === 'no';
      return !applies || Validation.interpret(elseUri, instance, context);
    },
  });
}
