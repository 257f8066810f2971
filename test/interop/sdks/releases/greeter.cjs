// Reads `greeting` on every request, and `banner` only at startup. SDK is the folder of the Node SDK.
const { createServer } = require('node:http');
const { connect } = require(process.env.SDK);

void connect({ instance: process.env.CG_INSTANCE }).then((config) => {
  const banner = config.get('banner');
  createServer((_request, response) => {
    const { text, failPercent } = config.get('greeting');
    response.writeHead(Math.random() * 100 < failPercent ? 500 : 200).end(`${banner}: ${text}`);
  }).listen(process.env.PORT, '127.0.0.1');
});
