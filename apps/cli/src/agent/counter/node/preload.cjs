// `cg agent --count-requests` loads this file into every Node process of the service, including npm and migrations. It
// loads the counter only into one that serves HTTP. Every version of Node must be able to parse this file.
'use strict';

const requestChannels = ['http.server.request.start', 'http2.server.stream.start'];
/** It reveals a server that is still idle. Node 18 lacks it. */
const listenChannel = 'tracing:net.server.listen:asyncEnd';

/** @param {() => void} action */
function ignoreErrors(action) {
  try {
    action();
  } catch (_error) {
    // The service runs without a counter, and the agent warns about it.
  }
}

function waitForServer() {
  // The service may change its variables later.
  const socketPath = process.env.CG_COUNTER_SOCKET;
  const token = process.env.CG_COUNTER_TOKEN;
  const probePaths = (process.env.CG_COUNTER_PROBE_PATHS || '').split(' ');
  if (!socketPath || parseInt(process.versions.node, 10) < 18) return;
  const channels = require('node:diagnostics_channel');
  let isStarted = false;

  function start() {
    if (isStarted) return;
    isStarted = true;
    ignoreErrors(() => require('./counter.cjs').startCounter(socketPath, token, probePaths));
  }

  for (const name of requestChannels) channels.subscribe(name, start);
  // Only HTTP and HTTP/2 servers have `setTimeout`.
  channels.subscribe(listenChannel, (message) => ignoreErrors(() => message.server.setTimeout && start()));
}

ignoreErrors(waitForServer);
