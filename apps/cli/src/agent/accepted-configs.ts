// Keeps two kinds of change away from the service, which then keeps the config's last accepted value:
//
// - a variable that controls how programs start, in a config that becomes variables or a .env file
// - the deletion of a required config that supplies the variables of the command
import { parseStored, pointerOf, valueAt } from '@config-guardian/values';
import { isEnvFormat } from '../files/output-formats';
import { toConfigVariables } from '../processes/config-variables';
import { describeBlockedVariables, findUnsafeNames } from '../processes/unsafe-variables';
import type { AgentConfig } from './agent-values';
import { type AgentSettings, passesVariables, type ProjectSettings } from './settings/agent-settings';

type Settings = Pick<AgentSettings, 'projects'> & Partial<AgentSettings>;

export interface Verdict {
  /** The config that the service gets. */
  readonly config: AgentConfig | undefined;
  /** Why that is not the current one. It names fields, never values. */
  readonly rejection?: string;
}

export class AcceptedConfigs {
  /** The last accepted value of each config. Candidates are never stored, because they may be withdrawn. */
  readonly #lastAccepted = new Map<string, AgentConfig>();
  /** The problem of the two latest texts of each config, published and candidate, so that a read parses nothing. */
  readonly #problems = new Map<string, ReadonlyMap<string, string | undefined>>();
  readonly #variableKeys: readonly string[];
  readonly #envFiles: AgentSettings['files'];
  /** The only configs that can be rejected. */
  readonly checkedKeys: ReadonlySet<string>;

  constructor(private readonly settings: Settings) {
    const { projects, files = [], folder } = settings;
    this.#variableKeys = passesVariables(settings) ? projects.flatMap(({ keys = [] }) => keys) : [];
    this.#envFiles = [...files, ...(folder?.files ?? [])].filter(({ format }) => isEnvFormat(format));
    this.checkedKeys = new Set([...this.#variableKeys, ...this.#envFiles.map(({ key }) => key)]);
  }

  /** Remembers a published value, unless it is rejected. */
  remember(key: string, config: AgentConfig): void {
    if (this.checkedKeys.has(key) && this.#findProblem(key, config.text) === undefined)
      this.#lastAccepted.set(key, config);
  }

  /** Decides which value the service gets. `current` is undefined if the config does not exist. */
  judge(key: string, current: AgentConfig | undefined): Verdict {
    if (!this.checkedKeys.has(key)) return { config: current };
    if (!current) return this.#judgeAbsence(key);
    const { text, publishedText, version, hasSecrets } = current;
    this.remember(key, { text: publishedText ?? text, version, hasSecrets });
    const lastAccepted = this.#lastAccepted.get(key);
    const rejection = this.#findProblem(key, text);
    if (rejection !== undefined) return { config: lastAccepted, rejection };
    // A file returns to `publishedText` if its config is deleted, so that must be an accepted value too.
    return { config: current.isCandidate ? { ...current, publishedText: lastAccepted?.text } : current };
  }

  /** Whether the next start may use these published values of a project. */
  mayCache(project: ProjectSettings, configs: ReadonlyMap<string, { readonly text: string }>): boolean {
    const otherProjects = this.settings.projects.filter((other) => other !== project);
    const hasLost = (key: string): boolean =>
      this.#isRequired(key) && !configs.has(key) && !otherProjects.some(({ keys }) => keys?.includes(key));
    if (project.keys?.some(hasLost)) return false;
    return [...configs].every(
      ([key, config]) => !this.checkedKeys.has(key) || this.#findProblem(key, config.text) === undefined,
    );
  }

  #isRequired(key: string): boolean {
    const isOptional = this.settings.projects.some(({ optionalKeys }) => optionalKeys?.includes(key));
    return this.#variableKeys.includes(key) && !isOptional;
  }

  #judgeAbsence(key: string): Verdict {
    if (!this.#isRequired(key)) this.#lastAccepted.delete(key);
    const config = this.#lastAccepted.get(key);
    if (!config) return { config };
    return { config, rejection: `${key} was deleted. Restore it, or add --optional-keys ${key} to run without it.` };
  }

  #findProblem(key: string, text: string): string | undefined {
    const known = this.#problems.get(key);
    if (known?.has(text)) return known.get(text);
    const blocked = this.#findBlockedFields(key, text);
    const problem = blocked.length > 0 ? describeBlockedVariables(blocked) : undefined;
    const previous = [...(known ?? [])].slice(-1);
    this.#problems.set(key, new Map([...previous, [text, problem]]));
    return problem;
  }

  #findBlockedFields(key: string, text: string): readonly string[] {
    const { envPolicy = { allowedNames: [], omitsUnsafe: false }, keepEnv } = this.settings;
    if (envPolicy.omitsUnsafe) return [];
    const content = parseStored(text);
    const configs = this.#variableKeys.includes(key) ? [{ key, content }] : [];
    const inVariables = toConfigVariables(configs, envPolicy.allowedNames, keepEnv ? process.env : {}).unsafe;
    const inFiles = this.#envFiles
      .filter((file) => file.key === key)
      .flatMap(({ tokens = [] }) => {
        const names = findUnsafeNames(valueAt(content, tokens) ?? null, envPolicy.allowedNames);
        return names.map((name) => `${key}#${pointerOf([...tokens, name])}`);
      });
    return [...new Set([...inVariables, ...inFiles])];
  }
}
