/** Loads the server from its sources outside Jest, so that a mutant can replace text in one of them. */
const Module = require('node:module');
const { load } = require('../sim/register.cjs');
require('../support/runner/low-bcrypt-cost.cjs');

// Source maps of the whole server make every rejection slow.
process.setSourceMapsEnabled(false);

// Dynamic imports name the compiled file.
const resolve = Module._resolveFilename;
Module._resolveFilename = (name, ...rest) => resolve(name.replace(/^(\..*\.module)\.js$/, '$1'), ...rest);

exports.load = load;
