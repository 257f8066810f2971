import { isJsonObject, type JsonValue } from '@config-guardian/values';
import { toVariableText } from '../files/env-variables';

/** The treatment of unsafe variables. By default, they block a start and reject a change. */
export interface EnvPolicy {
  /** The names of `--allow-env`, which count as safe. */
  readonly allowedNames: readonly string[];
  /** With `--safe-env`, the others are omitted instead. */
  readonly omitsUnsafe: boolean;
}

/**
 * Variables that allow code execution through a loader, shell, runtime or common tool, or that redirect an SDK.
 * `*` is a wildcard.
 * Prefixes that applications also use are spelled out, because LD_SDK_KEY and GIT_COMMIT are ordinary settings.
 */
const unsafeNames = {
  system: 'PATH HOME SHELL TMPDIR XDG_CONFIG_* XDG_DATA_* COMSPEC PATHEXT PSMODULEPATH',
  loader: 'LD_PRELOAD* LD_AUDIT* LD_LIBRARY_PATH* LD_ORIGIN_PATH LD_DEBUG* LD_PROFILE* DYLD_* LIBPATH',
  libraries: 'GCONV_PATH GLIBC_TUNABLES LOCPATH NLSPATH OPENSSL_CONF* OPENSSL_ENGINES OPENSSL_MODULES KRB5_CONFIG',
  shells: 'ENV BASH_* BASHOPTS SHELLOPTS IFS CDPATH FPATH GLOBIGNORE PROMPT_COMMAND PS0 PS1 PS2 PS4 ZDOTDIR',
  node: 'NODE_OPTIONS NODE_PATH NODE_REPL_EXTERNAL_MODULE NODE_COMPILE_CACHE COREPACK_* BUN_OPTIONS',
  python: 'PYTHONPATH PYTHONHOME PYTHONSTARTUP PYTHONWARNINGS PYTHONBREAKPOINT PYTHONINSPECT PYTHONUSERBASE',
  pythonTools: 'PYTHONPLATLIBDIR PYTHONPYCACHEPREFIX PIP_* UV_*INDEX* UV_PYTHON* GUNICORN_CMD_ARGS',
  java: 'CLASSPATH JAVA_HOME *JAVA_OPTIONS JAVA_TOOL_OPTIONS *JAVA_OPTS JVM_OPTS CATALINA_OPTS MAVEN_OPTS GRADLE_OPTS',
  ruby: 'RUBYOPT RUBYLIB RUBYPATH GEM_HOME GEM_PATH BUNDLE_GEMFILE BUNDLE_PATH',
  perl: 'PERL5OPT PERL5LIB PERL5DB PERLLIB',
  dotnet: 'DOTNET_STARTUP_HOOKS DOTNET_ADDITIONAL_DEPS DOTNET_ROOT* DOTNET_*PROFILER* CORECLR_* COR_PROFILER*',
  otherRuntimes: 'PHPRC PHP_INI_SCAN_DIR LUA_INIT* LUA_PATH* LUA_CPATH* ERL_*FLAGS ERL_LIBS ELIXIR_ERL_OPTIONS',
  builds: 'CC CXX GOFLAGS GOROOT MAKEFLAGS MAKEFILES RUSTC RUSTC_WRAPPER RUSTFLAGS CARGO_*',
  git: 'GIT_SSH* GIT_CONFIG* GIT_EXEC_PATH GIT_EXTERNAL_DIFF GIT_PROXY_COMMAND GIT_DIR GIT_TEMPLATE_DIR',
  tools: '*_ASKPASS BROWSER EDITOR GIT_*EDITOR VISUAL PAGER GIT_PAGER MANPAGER LESSOPEN LESSCLOSE TAR_OPTIONS',
  // A nested agent would run CG_AGENT_RELOAD.
  cg: 'CG_AGENT_* CG_INIT_* CG_OVERRIDES CG_TREE_*',
  // With these, an editor could send the service's API key to another server, which then supplies its configs.
  sdks: 'CG_URL CG_API_KEY* CG_CA CG_CERT* CG_FALLBACK',
} as const;

function toPattern(lists: readonly string[]): RegExp {
  const alternatives = lists.join(' ').replaceAll(' ', '|').replaceAll('*', '.*');
  return new RegExp(`^(?:${alternatives})$`, process.platform === 'win32' ? 'i' : '');
}

const unsafeName = toPattern(Object.values(unsafeNames));
/** Package managers read their settings, such as the script shell, case-insensitively. */
const packageManagerSetting = /^(?:p?npm_config|yarn)_/i;
/** Even an empty value changes where these look for programs or configs. */
const alwaysUnsafeName = toPattern([unsafeNames.system, unsafeNames.cg, unsafeNames.sdks]);
/** These need a path, a module's full name or shell syntax to load code. In the others, a word can name a program. */
const nameThatTakesWords = toPattern(['ENV PS0 PS1 PS2 PS4 GLOBIGNORE PYTHONWARNINGS NODE_OPTIONS']);
const plainWord = /^\w[\w-]*$/;
/** Values that only turn something on or off, as in `BROWSER=none`. */
const switchValue = /^(?:|\d+|true|false|none)$/i;

export function isUnsafeVariable(name: string, text: string): boolean {
  if (!unsafeName.test(name) && !packageManagerSetting.test(name)) return false;
  if (alwaysUnsafeName.test(name)) return true;
  const isHarmless = switchValue.test(text) || (nameThatTakesWords.test(name) && plainWord.test(text));
  return !isHarmless;
}

/** Returns the fields of an object that would be unsafe as variables. */
export function findUnsafeNames(content: JsonValue, allowedNames: readonly string[]): readonly string[] {
  const fields = isJsonObject(content) ? Object.entries(content) : [];
  const unsafeFields = fields.filter(([name, value]) => isUnsafeVariable(name, toVariableText(value)));
  return unsafeFields.map(([name]) => name).filter((name) => !allowedNames.includes(name));
}

export function withoutFields(content: JsonValue, names: readonly string[]): JsonValue {
  if (!isJsonObject(content)) return content;
  return Object.fromEntries(Object.entries(content).filter(([name]) => !names.includes(name)));
}

/** `fields` are paths such as `checkout#/PATH`. */
export const describeOmittedVariables = (fields: readonly string[]): string =>
  `--safe-env omits these variables because they control how programs start: ${fields.join(', ')}.`;

export function describeBlockedVariables(fields: readonly string[]): string {
  const names = new Set(fields.map((field) => field.slice(field.lastIndexOf('/') + 1)));
  return (
    `${fields.join(', ')} can make a program run other code. Add --allow-env ${[...names].join(',')} to let the ` +
    "config's editors decide that, or --safe-env to omit such variables."
  );
}
