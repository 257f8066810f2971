import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, parseAllDocuments } from 'yaml';
import { withoutCondaTools } from '../support/runner/conda-tools';

export const root = join(__dirname, '..', '..');
export const chart = join(root, 'helm', 'config-guardian');
export const renderedDirectory = join(root, 'helm', 'rendered');
export const valueSets: readonly string[] = readdirSync(join(chart, 'ci')).map((name) => name.replace('.yaml', ''));
export const withoutHelm = withoutCondaTools('deploy', 'helm');
/** Only the rendering of the production values is committed. The others need Helm. */
export const availableSets: readonly string[] = withoutHelm ? ['production'] : valueSets;

export interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> };
  readonly spec?: unknown;
  readonly data?: Readonly<Record<string, string>>;
}

export interface Probe {
  readonly httpGet?: { readonly scheme: string };
  readonly periodSeconds: number;
  readonly timeoutSeconds?: number;
  readonly failureThreshold: number;
}
export interface Container {
  readonly name: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly resources: { readonly requests?: Readonly<Record<string, string>> };
  readonly startupProbe: Probe;
  readonly livenessProbe?: Probe;
  readonly readinessProbe?: Probe;
  readonly env: readonly { readonly name: string; readonly value?: string }[];
  readonly volumeMounts: readonly { readonly name: string }[];
  readonly securityContext: object;
}
/** The spec of a StatefulSet or a Deployment. A Deployment has no service name or volume claims. */
export interface PodSetSpec {
  /** Unset if an autoscaler manages it. */
  readonly replicas?: number;
  readonly serviceName?: string;
  readonly selector: { readonly matchLabels: Readonly<Record<string, string>> };
  readonly template: {
    readonly metadata: { readonly labels: Readonly<Record<string, string>> };
    readonly spec: {
      readonly initContainers?: readonly Container[];
      readonly containers: readonly Container[];
      readonly volumes: readonly { readonly name: string }[];
    };
  };
  readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
}

export const valuesOf = (set: string): unknown => parse(readFileSync(join(chart, 'ci', `${set}.yaml`), 'utf8'));

export const objectsIn = (file: string): readonly KubernetesObject[] => parseObjects(readFileSync(file, 'utf8'));

export const parseObjects = (text: string): readonly KubernetesObject[] =>
  parseAllDocuments(text).map((document) => {
    if (document.errors.length > 0) throw document.errors[0]!;
    return document.toJS() as KubernetesObject;
  });

/** The sidecar and init container examples. */
export const agentExamples = ['agent-sidecar', 'agent-init'].flatMap((name) =>
  objectsIn(join(root, 'helm', 'examples', `${name}.yaml`)),
);

function manifestsOf(set: string): string {
  if (set === 'production') return readFileSync(join(renderedDirectory, 'production.yaml'), 'utf8');
  const values = join(chart, 'ci', `${set}.yaml`);
  const args = ['template', 'config-guardian', chart, '--namespace', 'config', '--values', values];
  return execFileSync('helm', args, { env: process.env, encoding: 'utf8' });
}

const renderedObjects = new Map<string, readonly KubernetesObject[]>();

/** Renders and parses each set only once, because the manifests have thousands of lines. */
export function objectsOf(set: string): readonly KubernetesObject[] {
  const objects = renderedObjects.get(set) ?? parseObjects(manifestsOf(set));
  renderedObjects.set(set, objects);
  return objects;
}

export function onlyOfKind(objects: readonly KubernetesObject[], kind: string): KubernetesObject {
  const [object, ...others] = objects.filter((each) => each.kind === kind);
  if (!object || others.length > 0) throw new Error(`Expected exactly one ${kind}`);
  return object;
}

const podSets: readonly string[] = ['StatefulSet', 'Deployment'];

/** The workloads that run nodes. */
export const podSetsOf = (objects: readonly KubernetesObject[]) =>
  objects.filter(
    ({ kind, metadata }) => podSets.includes(kind) && !metadata.name.endsWith('-updater'),
  ) as readonly (KubernetesObject & { readonly spec: PodSetSpec })[];

/** Whether this value set uses a shared database. */
export const isShared = (set: string): boolean =>
  (valuesOf(set) as { database?: { mode?: string } }).database?.mode === 'shared';

/** The StatefulSet or Deployment of a component, or undefined if it is not deployed. */
export const podsOf = (objects: readonly KubernetesObject[], component: 'member' | 'replica') =>
  podSetsOf(objects).find(({ metadata }) => metadata.labels['app.kubernetes.io/component'] === component);

/** All containers and init containers in a manifest, whatever its kind. */
export function containersIn(manifest: unknown): readonly Container[] {
  if (typeof manifest !== 'object' || manifest === null) return [];
  return Object.entries(manifest).flatMap(([field, value]) =>
    field === 'containers' || field === 'initContainers' ? (value as readonly Container[]) : containersIn(value),
  );
}

/** Matches the resources with which a ResourceQuota admits a container, unless it also covers `limits.cpu`. */
export const requestsAndLimits = {
  requests: { cpu: expect.any(String), memory: expect.any(String) },
  limits: { memory: expect.any(String) },
};
