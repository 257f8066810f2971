import { Module } from '@nestjs/common';
import { ConfigsModule } from '../configs/configs.module';
import { SchemasModule } from '../schemas/schemas.module';
import { SecretValuesModule } from '../secret-values/secret-values.module';
import { FutureUsage } from './future-usage';
import { KeptSecretPurge } from './kept-secret-purge';
import { SecretsController } from './secrets.controller';
import { SecretsService } from './secrets.service';

@Module({
  imports: [ConfigsModule, SchemasModule, SecretValuesModule],
  controllers: [SecretsController],
  providers: [SecretsService, FutureUsage, KeptSecretPurge],
  exports: [SecretsService],
})
export class SecretsModule {}
