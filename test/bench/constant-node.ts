import { type ConfigResponse, ConfigsService } from '../../apps/server/src/content/configs/configs.service';

/**
 * The full server, except that a config update returns a constant. The request still passes through Nest with
 * authentication and body parsing, but nothing is validated, replicated or stored.
 */
let constant: ConfigResponse | undefined;

ConfigsService.prototype.update = function (this: ConfigsService, projectId, key, _dto, _query, context) {
  return Promise.resolve((constant ??= this.get(projectId, key, context)));
};

void import('../../apps/server/src/main.js');
