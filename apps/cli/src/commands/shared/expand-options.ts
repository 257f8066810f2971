import { Option } from 'commander';

/** A command has both options, so that `expand` stays undefined unless one of them is given. */
export interface ExpandOptions {
  readonly expand?: boolean | undefined;
}

export const expandOption = (): Option =>
  new Option('--expand', 'In a .env file, replace each ${NAME} with the value that the file gives NAME');

export const noExpandOption = (): Option => new Option('--no-expand', 'In a .env file, take ${NAME} literally');
