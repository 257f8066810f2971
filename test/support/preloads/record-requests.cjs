// Writes the method and path of each HTTP request of this process to the file REQUEST_LOG, when it exits.
const { subscribe } = require('node:diagnostics_channel');
const { writeFileSync } = require('node:fs');

const requests = [];
subscribe('http.client.request.created', ({ request }) => requests.push(`${request.method} ${request.path}`));
process.on('exit', () => writeFileSync(process.env.REQUEST_LOG, JSON.stringify(requests)));
