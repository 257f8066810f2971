import { ExternalSecret } from '@kubernetes-models/external-secrets/external-secrets.io/v1/ExternalSecret';
import { SecretStore } from '@kubernetes-models/external-secrets/external-secrets.io/v1/SecretStore';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from 'yaml';
import { agentOptions } from '../../apps/cli/src/agent/settings/agent-options';
import type { AgentSettings } from '../../apps/cli/src/agent/settings/agent-settings';
import { parseSettings } from '../../apps/cli/src/agent/settings/parse-settings';
import { agentExamples, objectsIn, objectsOf, root } from './chart';
import { validateObject } from './object-validation';

interface Pod {
  readonly shareProcessNamespace?: boolean;
  readonly securityContext: { readonly runAsUser: number };
  readonly initContainers: readonly Container[];
  readonly containers: readonly Container[];
  readonly volumes: readonly { readonly name: string }[];
}
interface Container {
  readonly name: string;
  readonly restartPolicy?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly startupProbe?: { readonly exec: { readonly command: readonly string[] } };
  readonly resources?: object;
  readonly securityContext: { readonly runAsUser?: number };
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
}

/** Finds the pod spec in an object of any kind. */
function findPod(value: unknown): Pod | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if ('containers' in value) return value as Pod;
  return Object.values(value)
    .map(findPod)
    .find((pod) => pod !== undefined);
}
const flags: readonly string[] = Object.values(agentOptions).map(({ flag }) => flag.replace(/ .*/, ''));

/** Parses a container's command, which ends with `--`. */
function settingsOf(command: readonly string[]): AgentSettings {
  const options = command.slice(2, -1).map((word) => word.slice('--'.length).split('='));
  const toCamelCase = (flag = ''): string => flag.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const given = Object.fromEntries(options.map(([flag, value]) => [toCamelCase(flag), value ?? true]));
  return parseSettings(given, {}, ['shop']);
}

const workloads = agentExamples.filter(findPod);

it.each(['agent-cronjob', 'agent-init', 'agent-restart', 'agent-sidecar'])(
  '%s.yaml fits a namespace with a quota',
  (name) => {
    const { initContainers, containers } = findPod(objectsIn(join(root, 'helm', 'examples', `${name}.yaml`)))!;
    const quantity = expect.any(String) as string;
    for (const { resources } of [...initContainers, ...containers])
      expect(resources).toEqual({ requests: { cpu: quantity, memory: quantity }, limits: { memory: quantity } });
  },
);

describe.each(workloads.map((object) => [object.kind, object] as const))('the agent in a %s', (_, object) => {
  const pod = findPod(object)!;
  const [agent] = pod.initContainers as readonly [Container];
  const args = [...(agent.command ?? []), ...(agent.args ?? [])];

  it('is a valid Kubernetes object', () => {
    expect(() => validateObject(object)).not.toThrow();
  });

  it('uses only existing options', () => {
    expect(args.slice(0, 2)).toEqual(['cg', 'agent']);
    expect(args).toContain('--cache-dir=/cache');
    const usedFlags = args.slice(2).map((word) => word.replace(/=.*/s, ''));
    expect(usedFlags.filter((word) => !flags.includes(word))).toEqual([]);
  });

  it('also uses a Service that has endpoints without a quorum', () => {
    const urls = args
      .find((word) => word.startsWith('--url='))!
      .slice('--url='.length)
      .split(',');
    const services = objectsOf('production').filter(
      ({ kind, metadata }) => kind === 'Service' && urls.includes(`http://${metadata.name}.config:8080`),
    );
    expect(services).toHaveLength(urls.length);
    expect(services.at(-1)?.spec).toMatchObject({ publishNotReadyAddresses: true });
  });

  it('shares the config volume with the service, but not the API key', () => {
    const [service] = pod.containers as readonly [Container];
    const names = pod.volumes.map(({ name }) => name);
    const mounts = ({ volumeMounts }: Container) => volumeMounts.map(({ name }) => name).sort();
    expect([mounts(agent), mounts(service)]).toEqual([[...names].sort(), ['configs']]);
    const [configMount] = service.volumeMounts;
    expect(args.some((word) => word.includes(`=${configMount?.mountPath}`))).toBe(true);
  });

  it('is either a sidecar with a startup probe, or an init container with --once', () => {
    const isSidecar = agent.restartPolicy === 'Always';
    expect(args.includes('--once')).toBe(!isSidecar);
    expect(agent.startupProbe !== undefined).toBe(isSidecar);
  });

  it('shares the process namespace and user if it sends signals', () => {
    if (!args.some((word) => word.startsWith('--signal'))) return;
    expect(pod.shareProcessNamespace).toBe(true);
    const userIds = [...pod.initContainers, ...pod.containers].map(({ securityContext }) => securityContext.runAsUser);
    expect(new Set(userIds)).toEqual(new Set([undefined]));
  });
});

describe("the agent in the service's container", () => {
  interface Probe {
    readonly httpGet: { readonly path: string; readonly port: string };
    readonly periodSeconds: number;
    readonly failureThreshold: number;
  }
  const [deployment] = objectsIn(join(root, 'helm', 'examples', 'agent-restart.yaml'));
  const { command, startupProbe, readinessProbe, livenessProbe } = findPod(deployment)!.containers[0] as Container &
    Record<'startupProbe' | 'readinessProbe' | 'livenessProbe', Probe>;
  const { turns, projects } = settingsOf(command!);

  it('is a valid Kubernetes object', () => {
    expect(() => validateObject(deployment!)).not.toThrow();
  });

  it('leaves its Service in the first half of the drain', () => {
    const { periodSeconds, failureThreshold } = readinessProbe;
    expect(periodSeconds * failureThreshold * 1_000).toBeLessThanOrEqual(turns!.drainMs / 2);
  });

  it('serves for a moment after its deletion, gets no variables for Services, and can be evicted', () => {
    expect(deployment!.spec).toMatchObject({
      template: {
        metadata: { annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': 'cg' } },
        spec: { enableServiceLinks: false, containers: [{ lifecycle: { preStop: { sleep: { seconds: 5 } } } }] },
      },
    });
  });

  it("is killed only if the agent's /live fails, which passes during a restart", () => {
    const live = { path: '/live', port: readinessProbe.httpGet.port };
    expect([startupProbe.httpGet, livenessProbe.httpGet]).toEqual([live, live]);
  });

  it('has a fallback Secret with the same configs, which is valid', () => {
    const [store, secret] = objectsIn(join(root, 'helm', 'examples', 'fallback-secret.yaml'));
    expect(() => new SecretStore(store as never).validate()).not.toThrow();
    expect(() => new ExternalSecret(secret as never).validate()).not.toThrow();
    expect(secret?.spec).toMatchObject({
      secretStoreRef: { name: store?.metadata.name },
      data: [{ remoteRef: { key: projects[0]?.keys?.join() } }],
    });
  });
});

it('the CronJob is a valid Kubernetes object that runs its command once, and can start from the fallback', () => {
  const [cronJob] = objectsIn(join(root, 'helm', 'examples', 'agent-cronjob.yaml'));
  expect(() => validateObject(cronJob!)).not.toThrow();
  const { command, volumeMounts } = findPod(cronJob)!.containers[0]!;
  const { once, projects } = settingsOf(command!);
  expect(once).toBe(true);
  expect(volumeMounts).toContainEqual(expect.objectContaining({ mountPath: dirname(projects[0]!.fallbackFile!) }));
});

describe('a config as a Secret', () => {
  const [store, secret] = objectsIn(join(root, 'helm', 'examples', 'service-secret.yaml'));
  interface Webhook {
    readonly url: string;
    readonly headers: Readonly<Record<string, string>>;
    readonly secrets: readonly { readonly name: string }[];
  }
  const { webhook } = (store!.spec as { provider: { webhook: Webhook } }).provider;

  it('has a SecretStore that is valid', () => {
    type StoreInput = ConstructorParameters<typeof SecretStore>[0];
    const withSpec = (spec: unknown) => new SecretStore({ ...store, spec } as unknown as StoreInput);
    expect(() => withSpec(store?.spec).validate()).not.toThrow();
    expect(() => withSpec({ provider: { webhook: { ...webhook, url: 1 } } }).validate()).toThrow();
  });

  it("reads an existing route with the project's API key", () => {
    const { paths } = parse(readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8')) as { paths: object };
    const { pathname, search } = new URL(webhook.url.replace('{{ .remoteRef.key }}', 'KEY'));
    expect(paths).toHaveProperty([pathname.replace('KEY', '{apiKeyOrKey}'), 'get']);
    expect(search).toBe('?raw=true');
    expect(webhook.headers).toEqual({ 'X-API-Key': `{{ index .${webhook.secrets[0]?.name} "api-key" | trim }}` });
    expect(secret?.spec).toMatchObject({ secretStoreRef: { kind: store?.kind, name: store?.metadata.name } });
  });
});
