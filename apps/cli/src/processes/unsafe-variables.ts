import { isJsonObject } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';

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
  sdks: 'CG_URL CG_API_KEY* CG_CA CG_CERT*',
} as const;

const pattern = Object.values(unsafeNames).join(' ').replaceAll(' ', '|').replaceAll('*', '.*');
const unsafeNamePattern = new RegExp(`^(?:${pattern})$`, process.platform === 'win32' ? 'i' : '');
/** Package managers read their settings, such as the script shell, case-insensitively. */
const packageManagerSetting = /^(?:p?npm_config|yarn)_/i;

export const isUnsafeVariable = (name: string): boolean =>
  unsafeNamePattern.test(name) || packageManagerSetting.test(name);

export function withoutUnsafeVariables(content: JsonValue): JsonValue {
  if (!isJsonObject(content)) return content;
  return Object.fromEntries(Object.entries(content).filter(([name]) => !isUnsafeVariable(name)));
}

/** `fields` are paths such as `checkout#/PATH`. */
export const describeUnsafeVariables = (fields: readonly string[], safeEnv: boolean): string =>
  safeEnv
    ? `--safe-env omits these variables because they control how programs start: ${fields.join(', ')}.`
    : `Anyone who can edit these variables can run commands on this machine: ${fields.join(', ')}. Use --safe-env to omit them.`;
