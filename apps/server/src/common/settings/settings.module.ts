import type { DynamicModule } from '@nestjs/common';
import { Global, Module } from '@nestjs/common';
import { SETTINGS } from './settings';
import type { Settings } from './settings';
import { Certificates } from '../tls/certificates';

@Global()
@Module({})
export class SettingsModule {
  static with(settings: Settings): DynamicModule {
    return {
      module: SettingsModule,
      providers: [{ provide: SETTINGS, useValue: settings }, Certificates],
      exports: [SETTINGS, Certificates],
    };
  }
}
