// Loaded into a node with --require, to point it at the test's DNS server.
'use strict';
const dns = require('node:dns');

const server = process.env.TEST_NAME_SERVER;
if (server !== undefined) {
  dns.setServers([server]);
  dns.promises.setServers([server]);
}
