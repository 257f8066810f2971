// Starts the built server in this process for each set of variables that the parent sends, and replies with the exit
// code and stderr. A separate process for each set would have to reload the same modules every time.
const { start } = require('../../../dist/apps/server/src/node/operator/start.js');

process.setMaxListeners(0);

// oxlint-disable-next-line typescript/no-misused-promises -- An unhandled rejection should crash this test process.
process.on('message', async (variables) => {
  const result = { code: null, stderr: '' };
  process.env = variables;
  process.exit = (code) => (result.code ??= code);
  process.stderr.write = (text) => {
    result.stderr += text;
    return true;
  };
  await start();
  process.send(result);
});
