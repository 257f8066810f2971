import { Module } from '@nestjs/common';
import { BackupController } from './backup.controller';
import { BackupDownload } from './backup-download';
import { BackupRestore } from './backup-restore';

@Module({ controllers: [BackupController], providers: [BackupDownload, BackupRestore], exports: [BackupDownload] })
export class BackupModule {}
