import type { DynamicModule } from '@nestjs/common';
import { Module } from '@nestjs/common';
import { AuditVerification } from './audit-verification';
import { AuditController } from './audit.controller';
import { AuditService } from './audit.service';
import type { ConfigAuditSource } from './config-audit-source';
import { CONFIG_AUDIT_SOURCE } from './config-audit-source';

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
