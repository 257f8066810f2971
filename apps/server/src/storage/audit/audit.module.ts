import { type DynamicModule, Module } from '@nestjs/common';
import { AuditVerification } from './audit-verification';
import { AuditController } from './audit.controller';
import { AuditService } from './audit.service';
import { CONFIG_AUDIT_SOURCE, type ConfigAuditSource } from './config-audit-source';

@Module({})
export class AuditModule {
  static with(configs: ConfigAuditSource): DynamicModule {
    return {
      module: AuditModule,
      controllers: [AuditController],
      providers: [AuditService, AuditVerification, { provide: CONFIG_AUDIT_SOURCE, useValue: configs }],
    };
  }
}
