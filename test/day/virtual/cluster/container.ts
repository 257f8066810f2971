// Builds the server's providers from their metadata, as Nest does, but only on demand and without waiting.
import type { Provider, Type } from '@nestjs/common';

interface ModuleList {
  readonly providers: readonly Provider[];
  readonly controllers: readonly Type[];
}

const metadataOf = <Entry>(name: string, target: object): readonly Entry[] =>
  (Reflect.getMetadata(name, target) as readonly Entry[] | undefined) ?? [];

export const providersOf = (module: Type): readonly Provider[] => metadataOf('providers', module);

export const tokenOf = (provider: Provider): unknown => ('provide' in provider ? provider.provide : provider);

/** Lists the providers and controllers of these modules, and of those that they import. */
export function listModules(roots: readonly Type[]): ModuleList {
  const modules = new Set(roots);
  // The loop also visits the modules that it adds.
  for (const module of modules) for (const imported of metadataOf<Type>('imports', module)) modules.add(imported);
  return {
    providers: [...modules].flatMap(providersOf),
    controllers: [...modules].flatMap((module) => metadataOf<Type>('controllers', module)),
  };
}

export class Container {
  readonly #instances: Map<unknown, unknown>;
  readonly #uninitialized: { onModuleInit?(): void }[] = [];

  constructor(
    private readonly providers: readonly Provider[],
    /** The instances that take the place of the server's own, by token. */
    substitutes: Iterable<readonly [token: unknown, instance: unknown]>,
  ) {
    this.#instances = new Map(substitutes);
  }

  /** Creates the instance and its dependencies if they do not exist yet, and then initializes them. */
  get<Instance>(token: Type<Instance>): Instance {
    this.create([token]);
    return this.#instances.get(token) as Instance;
  }

  create(tokens: readonly unknown[]): void {
    for (const token of tokens) this.#resolve(token);
    for (const instance of this.#uninitialized.splice(0)) instance.onModuleInit?.();
  }

  #resolve(token: unknown): unknown {
    if (this.#instances.has(token)) return this.#instances.get(token);
    const instance = this.#construct(this.providers.find((provider) => tokenOf(provider) === token) ?? (token as Type));
    this.#instances.set(token, instance);
    this.#uninitialized.push(instance);
    return instance;
  }

  #construct(provider: Provider): object {
    if (typeof provider === 'function') return new provider(...this.#resolveParameters(provider)) as object;
    if (typeof provider !== 'object') throw new Error(`the virtual node has no provider for ${String(provider)}`);
    if ('useClass' in provider) return this.#construct(provider.useClass);
    if ('useValue' in provider) return provider.useValue as object;
    if ('useExisting' in provider) return this.#resolve(provider.useExisting) as object;
    return provider.useFactory(...(provider.inject ?? []).map((token) => this.#resolve(token))) as object;
  }

  #resolveParameters(type: Type): readonly unknown[] {
    const injected = metadataOf<{ index: number; param: unknown }>('self:paramtypes', type);
    return metadataOf('design:paramtypes', type).map((declared, position) =>
      this.#resolve(injected.find(({ index }) => index === position)?.param ?? declared),
    );
  }
}
