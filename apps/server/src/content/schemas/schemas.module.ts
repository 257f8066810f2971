import { Module, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { SchemaHolds } from './schema-holds';
import { SchemaChecks } from './schema-checks';
import { SchemasController } from './schemas.controller';
import { SchemasService } from './schemas.service';
import { SchemaValidator } from './validation/schema-validator';

@Module({
  controllers: [SchemasController],
  providers: [
    { provide: SchemaValidator, useFactory: () => new SchemaValidator() },
    SchemaHolds,
    SchemaChecks,
    SchemasService,
  ],
  exports: [SchemaValidator, SchemaHolds, SchemaChecks, SchemasService],
})
export class SchemasModule implements OnApplicationBootstrap, OnModuleDestroy {
  constructor(private readonly validator: SchemaValidator) {}

  onApplicationBootstrap(): void {
    this.validator.warmUp();
  }

  /** The validator's worker threads would otherwise keep the process alive. */
  async onModuleDestroy(): Promise<void> {
    await this.validator.close();
  }
}
