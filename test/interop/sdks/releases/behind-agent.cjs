// Reads its environment at startup, and counts its responses for the agent's --metrics.
const { createServer } = require('node:http');

const { text, failPercent, PORT } = process.env;
const counts = { 200: 0, 500: 0 };
const metricsPage = () =>
  Object.entries(counts)
    .map(([code, count]) => `http_requests_total{code="${code}"} ${count}\n`)
    .join('');

createServer((request, response) => {
  if (request.url === '/health') return void response.end();
  if (request.url === '/metrics') return void response.end(metricsPage());
  const status = Math.random() * 100 < Number(failPercent) ? 500 : 200;
  counts[status] += 1;
  response.writeHead(status).end(text);
}).listen(PORT, '127.0.0.1');
