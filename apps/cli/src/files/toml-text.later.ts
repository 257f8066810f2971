import type { JsonValue } from '@config-guardian/values';
import { writeToml } from '@config-guardian/values/formats';
import { withFormatErrors } from './file-format';

/** Unlike `tomlFile.write`, it accepts an empty object, because an output is never read back. */
export const tomlText = (value: JsonValue): string => withFormatErrors(() => writeToml(value));
