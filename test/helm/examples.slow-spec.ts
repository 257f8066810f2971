import { ExternalSecret } from '@kubernetes-models/external-secrets/external-secrets.io/v1/ExternalSecret';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { itUnless } from '../support/runner/skip-reasons';
import { objectsOf, podsOf, root, valuesOf, withoutHelm } from './chart';

const example = (name: string): unknown => parse(readFileSync(join(root, 'helm', 'examples', `${name}.yaml`), 'utf8'));

/** The Secret and keys that this value set's pods use, through volumes or environment variables. */
function requiredSecret(set: string): { readonly names: readonly string[]; readonly keys: readonly string[] } {
  const text = JSON.stringify(podsOf(objectsOf(set), 'member')!.spec);
  const { secret } = valuesOf(set) as { secret: { existingSecret: string } };
  const mounted = [...text.matchAll(/\{"key":"([\w-]+)","path":/g)].map(([, key = '']) => key);
  const inEnvironment = [...text.matchAll(/"secretKeyRef":\{"name":"([\w-]+)","key":"([\w-]+)"\}/g)]
    .filter(([, name]) => name === secret.existingSecret)
    .map(([, , key = '']) => key);
  return { names: [secret.existingSecret], keys: [...new Set([...mounted, ...inEnvironment])].sort() };
}

const required = requiredSecret('production');

it('the production values use the expected Secret keys', () => {
  const others = ['admin-password', 'cluster-secret', 'jwt-secrets', 'password-peppers', 'postgres-password'];
  expect(required.keys).toEqual([...others, 'secrets-keys']);
});

describe('the ExternalSecret', () => {
  interface ExternalSecretManifest {
    readonly apiVersion: string;
    readonly spec: {
      readonly target: { readonly name: string };
      readonly data: readonly { readonly secretKey: string; readonly remoteRef: { readonly property: string } }[];
    };
  }
  const external = example('external-secrets') as ExternalSecretManifest;

  it('is valid', () => {
    expect(external.apiVersion).toBe('external-secrets.io/v1');
    type SecretInput = ConstructorParameters<typeof ExternalSecret>[0];
    const withSpec = (spec: object) => new ExternalSecret({ ...external, spec } as unknown as SecretInput);
    expect(() => withSpec(external.spec).validate()).not.toThrow();
    expect(() => withSpec({ ...external.spec, data: [{ secretKey: 1 }] }).validate()).toThrow();
  });

  it('creates the Secret that the chart needs, with all its keys', () => {
    const { target, data } = external.spec;
    expect(required.names).toEqual([target.name]);
    expect(data.map(({ secretKey }) => secretKey).sort()).toEqual(required.keys);
    for (const { secretKey, remoteRef } of data) expect(remoteRef.property).toBe(secretKey);
  });
});

describe('the SecretProviderClass', () => {
  const { metadata, spec } = example('secrets-store') as {
    metadata: { name: string };
    spec: {
      parameters: { objects: string };
      secretObjects: readonly { secretName: string; data: readonly { objectName: string; key: string }[] }[];
    };
  };

  it('creates the Secret that the chart needs from the objects that it fetches', () => {
    const [{ secretName, data }] = spec.secretObjects as [(typeof spec.secretObjects)[number]];
    expect(required.names).toEqual([secretName]);
    expect(data.map(({ key }) => key).sort()).toEqual(required.keys);
    const fetched = (parse(spec.parameters.objects) as readonly { objectName: string }[]).map(
      (each) => each.objectName,
    );
    expect(data.map(({ objectName }) => objectName)).toEqual(fetched);
  });

  itUnless(withoutHelm, 'is mounted only if the values name it', () => {
    for (const set of ['secrets-store', 'production']) {
      const pod = podsOf(objectsOf(set), 'member')!.spec.template.spec;
      const isEnabled = set === 'secrets-store';
      const volume = pod.volumes.find(({ name }) => name === 'secrets-store');
      expect(volume ?? null).toEqual(
        isEnabled
          ? expect.objectContaining({
              csi: {
                driver: 'secrets-store.csi.k8s.io',
                readOnly: true,
                volumeAttributes: { secretProviderClass: metadata.name },
              },
            })
          : null,
      );
      expect(pod.containers[0]?.volumeMounts.some(({ name }) => name === 'secrets-store')).toBe(isEnabled);
    }
  });
});
