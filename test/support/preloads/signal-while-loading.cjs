// Sends the signal named by SIGNAL_WHILE_LOADING when the entry point loads node:http, and waits for it to take effect.
const Module = require('node:module');

const { _load: load } = Module;
Module._load = function (request, parent, isMain) {
  if (request === 'node:http' && parent?.id === '.') {
    Module._load = load;
    process.stderr.write(`${process.env.SIGNAL_WHILE_LOADING} is sent\n`);
    process.kill(process.pid, process.env.SIGNAL_WHILE_LOADING);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  }
  return load.call(this, request, parent, isMain);
};
