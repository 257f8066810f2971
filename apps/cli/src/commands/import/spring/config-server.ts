import { unescape } from 'node:querystring';
import { isJsonArray, isJsonObject, type JsonValue, parseStored } from '@config-guardian/values';
import type { SpringPropertySource } from '@config-guardian/protocols';
import { type ApiRequest, type ApiResponse, sendRequest, type Server } from '../../../api/send-request';
import { abortCommand } from '../../../terminal/command-error';

const timeoutMs = 60_000;
/** Allows no @ in the path, which would mean that an unencoded slash cut the password short. */
const baseUrlPattern = /^https?:\/\/[^/?#]+(?:\/[^@?#]*)?$/i;

/** The old Spring Cloud Config Server. Its responses hold decrypted values, so no error may quote them. */
export class ConfigServer {
  /** A cache, because a verification asks for the `default` profile again with every list of profiles. */
  readonly #responsesByPath = new Map<string, ApiResponse>();

  private constructor(
    private readonly server: Server,
    /** `USER:PASSWORD` for HTTP Basic authentication. */
    private readonly credentials: string | undefined,
  ) {}

  /** Takes credentials from the URL or else from the variables that Spring's own clients read. */
  static ofOption(option: string, input: string, env: NodeJS.ProcessEnv): ConfigServer {
    // The input is not echoed, because it may contain a password.
    if (!baseUrlPattern.test(input) || !URL.canParse(input))
      return abortCommand(
        'failed',
        `${option} needs the URL of the config server, such as http://localhost:8888. Percent-encode a password in it.`,
      );
    const url = new URL(input);
    const { SPRING_CLOUD_CONFIG_USERNAME: user, SPRING_CLOUD_CONFIG_PASSWORD: password, CG_CA: ca } = env;
    const fromVariables = password ? `${user || 'user'}:${password}` : undefined;
    return new ConfigServer(
      { url: url.origin + url.pathname.replace(/\/+$/, ''), ca: ca || undefined },
      url.username || url.password ? unescape(`${url.username}:${url.password}`) : fromVariables,
    );
  }

  get url(): string {
    return this.server.url;
  }

  /** Returns the property sources, the highest first, or the status of an error response. */
  async environment(
    application: string,
    profiles: readonly string[],
  ): Promise<readonly SpringPropertySource[] | number> {
    const path = pathOf(application, profiles);
    const response = this.#responsesByPath.get(path) ?? (await this.#get(path, 'application/json'));
    this.#responsesByPath.set(path, response);
    if (response.status !== 200) return response.status;
    return (
      parseSources(response.text) ??
      abortCommand('failed', `${this.url} did not respond like Spring Cloud Config Server. Check the URL.`)
    );
  }

  /** Returns a text file with its placeholders unresolved, or the status of an error response. */
  async resource(path: string): Promise<string | number> {
    const encodedPath = path.split('/').map(encodeURIComponent).join('/');
    // Even with useDefaultLabel, the server takes the first folder of a path for a label.
    const targets = path.includes('/')
      ? ['main', 'master'].map((label) => `${label}/${encodedPath}?resolvePlaceholders=false`)
      : [`${encodedPath}?useDefaultLabel=true&resolvePlaceholders=false`];
    for (const target of targets) {
      const { status, text } = await this.#get(`/application/default/${target}`, 'text/plain');
      if (status !== 404) return status === 200 ? text : status;
    }
    return 404;
  }

  /** Returns undefined if the server does not decrypt it, because this endpoint is often disabled or blocked. */
  async decrypt(application: string, profiles: readonly string[], ciphertext: string): Promise<string | undefined> {
    const { status, headers, text } = await this.#send({
      method: 'POST',
      path: `/decrypt${pathOf(application, profiles)}`,
      headers: { Accept: 'text/plain', 'Content-Type': 'text/plain' },
      body: ciphertext,
    });
    return status === 200 && headers['content-type']?.startsWith('text/plain') ? text : undefined;
  }

  #send(request: Omit<ApiRequest, 'timeoutMs'>): Promise<ApiResponse> {
    const { credentials } = this;
    const headers = {
      ...request.headers,
      ...(credentials !== undefined && { Authorization: `Basic ${Buffer.from(credentials).toString('base64')}` }),
    };
    return sendRequest(this.server, { ...request, headers, timeoutMs });
  }

  async #get(path: string, type: string): Promise<ApiResponse> {
    const response = await this.#send({ method: 'GET', path, headers: { Accept: type } });
    if (response.status === 401 || response.status === 403)
      abortCommand(
        'failed',
        `${this.url} returned HTTP ${response.status}. Set SPRING_CLOUD_CONFIG_USERNAME and SPRING_CLOUD_CONFIG_PASSWORD to its credentials.`,
      );
    return response;
  }
}

const pathOf = (application: string, profiles: readonly string[]): string =>
  `/${encodeURIComponent(application)}/${profiles.map(encodeURIComponent).join()}`;

function parseSources(text: string): readonly SpringPropertySource[] | undefined {
  let body: JsonValue;
  try {
    body = parseStored(text);
  } catch {
    return undefined;
  }
  const sources = isJsonObject(body) ? body['propertySources'] : undefined;
  const isSource = (item: JsonValue): item is JsonValue & SpringPropertySource =>
    isJsonObject(item) && typeof item['name'] === 'string' && isJsonObject(item['source']);
  return isJsonArray(sources) && sources.every(isSource) ? sources : undefined;
}
