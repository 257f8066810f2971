import { type AnyConfigs, connect, type ConnectOptions, LiveConfigs } from '@config-guardian/client';
import {
  type DynamicModule,
  type FactoryProvider,
  Inject,
  Logger,
  Module,
  type ModuleMetadata,
  type OnApplicationShutdown,
} from '@nestjs/common';
import { ConfigGuardianHealth } from './config-guardian.health';
import { ConfigHandle, configToken } from './config-handle';

export interface AsyncConnectOptions extends Pick<ModuleMetadata, 'imports'> {
  readonly inject?: FactoryProvider['inject'];
  readonly useFactory: (...dependencies: never[]) => ConnectOptions | Promise<ConnectOptions>;
}

const logger = new Logger('ConfigGuardian');
const nestLogging: Pick<ConnectOptions, 'warn' | 'error'> = {
  warn: (message) => logger.warn(message),
  error: (message) => logger.error(message),
};

/** Connects before the application starts, and disconnects after its last request. */
@Module({})
export class ConfigGuardianModule {
  /** Provides `LiveConfigs` and `ConfigGuardianHealth` globally. Warnings and errors go to Nest's logger. */
  static forRoot(options: ConnectOptions = {}): DynamicModule {
    return ConfigGuardianModule.forRootAsync({ useFactory: () => options });
  }

  /** Like `forRoot`, for options that depend on other providers. */
  static forRootAsync({ imports = [], inject = [], useFactory }: AsyncConnectOptions): DynamicModule {
    const configs: FactoryProvider<Promise<LiveConfigs>> = {
      provide: LiveConfigs,
      inject,
      useFactory: async (...dependencies: unknown[]) => {
        // oxlint-disable-next-line react/rules-of-hooks -- `useFactory` is Nest's provider option, not a React hook.
        const options = await useFactory(...(dependencies as never[]));
        return connect<AnyConfigs>({ ...(!options.warn && nestLogging), ...options });
      },
    };
    return {
      module: ConnectedModule,
      global: true,
      imports,
      providers: [configs, ConfigGuardianHealth],
      exports: [LiveConfigs, ConfigGuardianHealth],
    };
  }

  /** Provides a `ConfigHandle` for each key, to be injected with `@InjectConfig(key)`. */
  static forFeature(keys: readonly string[]): DynamicModule {
    const providers = keys.map((key): FactoryProvider<ConfigHandle> => ({
      provide: configToken(key),
      inject: [LiveConfigs],
      useFactory: (configs: LiveConfigs) => new ConfigHandle(configs, key),
    }));
    return { module: ConfigGuardianModule, providers, exports: providers.map(({ provide }) => provide) };
  }
}

/** Closes the connection on shutdown. Separate from `ConfigGuardianModule`, which `forFeature` instantiates too. */
@Module({})
class ConnectedModule implements OnApplicationShutdown {
  constructor(@Inject(LiveConfigs) private readonly configs: LiveConfigs) {}

  async onApplicationShutdown(): Promise<void> {
    await this.configs.close();
  }
}
