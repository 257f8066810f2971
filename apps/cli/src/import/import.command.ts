import type { Command } from 'commander';
import { defineGroup } from '../command-line/command';

export const importCommand = (): Command =>
  defineGroup('import', 'Convert the data of another config server to files for cg apply', []);
