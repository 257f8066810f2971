import type { RenderDocument } from '@config-guardian/protocols';
import { parseStored } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import { outputFormats } from '../../files/output-formats';
import { springPropertiesText } from '../../files/properties-text';

/** Writes a config as `--write` does. Properties use Spring's notation for lists, because Spring is who reads them. */
export const renderDocument: RenderDocument = (form, json) => {
  switch (form) {
    case 'json':
      return outputFormats.json(json);
    case 'yaml':
      return yamlText(parseStored(json));
    case 'properties':
      return springPropertiesText(parseStored(json), () => undefined);
    case 'text': {
      const content = parseStored(json);
      if (typeof content === 'string') return content;
      throw new Error('Only a string can be served as text.');
    }
  }
};
