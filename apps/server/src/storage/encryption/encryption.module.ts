import { Global, Module } from '@nestjs/common';
import { KeyComparison } from './key-comparison';
import { Keyring } from './keyring';

@Global()
@Module({ providers: [Keyring, KeyComparison], exports: [Keyring, KeyComparison] })
export class EncryptionModule {}
