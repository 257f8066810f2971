import { Option } from 'commander';
import { ApiError } from '../../api/api-error';

export interface IfMissingOptions {
  readonly ifMissing?: true;
}

export const ifMissingOption = (noun: string): Option =>
  new Option('--if-missing', `Succeed without changing anything if the ${noun} already exists`);

/** Returns the created resource, or undefined if its name is taken and `--if-missing` allows that. */
export async function unlessExisting<Created>(
  creation: Promise<Created>,
  { ifMissing }: IfMissingOptions,
): Promise<Created | undefined> {
  try {
    return await creation;
  } catch (error) {
    const isTaken = error instanceof ApiError && (error.code === 'name-taken' || error.code === 'email-taken');
    if (isTaken && ifMissing) return undefined;
    throw error;
  }
}
