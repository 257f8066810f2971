// Loaded into a node with --require. The node connects to the real addresses of its peers, and this hook redirects
// each connection through the proxy listed in the CLUSTER_LINKS file. The file is read for every connection, because
// links are added while nodes are running.
'use strict';
const { readFileSync } = require('node:fs');
const { Socket } = require('node:net');

const links = process.env.CLUSTER_LINKS;
const connect = Socket.prototype.connect;

/** Extracts the options from any form of `connect` arguments. Returns undefined for a path or a bare port. */
function optionsIn([first, second]) {
  if (Array.isArray(first)) return first[0]; // Already normalized by net.connect.
  if (first !== null && typeof first === 'object') return first;
  return typeof second === 'string' ? { host: second, port: first } : undefined;
}

function findProxy(options) {
  if (options === undefined || options.port === undefined) return undefined;
  const address = `${options.host ?? 'localhost'}:${options.port}`;
  const proxy = JSON.parse(readFileSync(links, 'utf8'))[address];
  if (proxy === undefined) return undefined;
  const colon = proxy.lastIndexOf(':');
  return { host: proxy.slice(0, colon), port: Number(proxy.slice(colon + 1)) };
}

if (links !== undefined) {
  Socket.prototype.connect = function (...args) {
    const options = optionsIn(args);
    const proxyAddress = findProxy(options);
    if (proxyAddress === undefined) return connect.apply(this, args);
    if (Array.isArray(args[0])) {
      Object.assign(args[0][0], proxyAddress); // Mutate in place, because Node marks this array with an internal symbol.
      return connect.apply(this, args);
    }
    const callback = args.find((arg) => typeof arg === 'function');
    return connect.call(this, { ...options, ...proxyAddress }, ...(callback ? [callback] : []));
  };
}
