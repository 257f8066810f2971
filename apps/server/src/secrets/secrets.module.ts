import { Module } from '@nestjs/common';
import { ConfigsModule } from '../configs/configs.module';
import { SchemasModule } from '../schemas/schemas.module';
import { SecretsCoreModule } from './core/secrets-core.module';
import { SecretsController } from './secrets.controller';
import { SecretsService } from './secrets.service';

@Module({
  imports: [ConfigsModule, SchemasModule, SecretsCoreModule],
  controllers: [SecretsController],
  providers: [SecretsService],
})
export class SecretsModule {}
