import { Module } from '@nestjs/common';
import { SecretValidation } from './secret-validation';
import { SecretReencryption } from './secret-reencryption';
import { SecretValues } from './secret-values';

@Module({
  providers: [SecretValues, SecretValidation, SecretReencryption],
  exports: [SecretValues, SecretValidation],
})
export class SecretValuesModule {}
