import { createRequire } from 'node:module';
import type { KubernetesObject } from './chart';

export const packageOf = ({ apiVersion }: Pick<KubernetesObject, 'apiVersion'>): string =>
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
