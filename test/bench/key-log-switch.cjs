// Preloaded into the node of key-log.bench.ts and its read workers. SIGWINCH switches between resolving and logging the
// address of each read, and doing neither, so that one process serves both sides of the comparison.
const { join } = require('node:path');
const { isMainThread } = require('node:worker_threads');

if (isMainThread) {
  require('reflect-metadata');
  const folder = join(__dirname, '../../dist/apps/server/src/delivery/read');
  const { ApiKeyLog } = require(join(folder, 'api-key-log.js'));
  const { PlainRequests } = require(join(folder, 'fast/plain-requests.js'));
  const { record } = ApiKeyLog.prototype;
  const { addressOf } = PlainRequests.prototype;
  let isOn = true;
  process.on('SIGWINCH', () => (isOn = !isOn));

  ApiKeyLog.prototype.record = function (key, address, nowMs, requestCount) {
    if (isOn) record.call(this, key, address, nowMs, requestCount);
  };
  PlainRequests.prototype.addressOf = function (request) {
    return isOn ? addressOf.call(this, request) : '';
  };
}
