import type { Command } from 'commander';
import { defineGroup } from '../shared/command';
import { importConfigMapCommand } from './configmap/import-configmap.command';
import { importConsulCommand } from './consul/import-consul.command';
import { importSpringCommand } from './spring/import-spring.command';

export const importCommand = (): Command =>
  defineGroup('import', 'Convert the data of another config server to files for cg apply', [
    importSpringCommand(),
    importConsulCommand(),
    importConfigMapCommand(),
  ]).addHelpText(
    'after',
    '\nTo load an export of Config Guardian itself, send it to POST /v1/projects/{projectId}/import.',
  );
