import { Module } from '@nestjs/common';
import { DelegationController } from './delegation.controller';

@Module({ controllers: [DelegationController] })
export class DelegationModule {}
