// A service that knows nothing of Config Guardian. Node 8 must be able to run it.
const cluster = require('cluster');
const http = require('http');

function serve() {
  const server = http.createServer((request, response) => {
    const routes = {
      '/work': () => (response.statusCode = process.env.MODE === 'broken' ? 500 : 200),
      '/fail': () => (response.statusCode = 500),
      '/missing': () => (response.statusCode = 404),
      '/kill': () => process.kill(process.pid, 'SIGKILL'),
      '/close': () => server.close(),
    };
    if (routes[request.url]) routes[request.url]();
    response.end(request.url);
  });
  server.listen(Number(process.env.PORT), '127.0.0.1', () => console.log('listening'));
}

if (process.argv[2] === 'cluster' && cluster.isMaster) cluster.on('exit', () => cluster.fork()).fork();
else if (process.argv[2] === 'thread') new (require('worker_threads').Worker)(__filename);
else serve();
