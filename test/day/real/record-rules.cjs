// A node preloads this to record each call of the rules that judge changes, in a file of its own in RULE_CALLS_DIR.
// Each entry is a 32-bit length, followed by a `RuleCall` (rule-calls.ts) in V8's serialization.
'use strict';
const { appendFileSync } = require('node:fs');
const Module = require('node:module');
const { join } = require('node:path');
const { serialize } = require('node:v8');
const recordedRules = require('./recorded-rules.json');

const path = join(process.env.RULE_CALLS_DIR, `${process.env.NODE_ID}-${process.pid}`);
/** For each result, and each of its fields, the call that returned it. */
const origins = new WeakMap();
let callCount = 0;

const isObject = (value) => typeof value === 'object' && value !== null;
const isPlainObject = (value) => isObject(value) && Object.getPrototypeOf(value) === Object.prototype;
const mapFields = (object, map) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value)]));

/** A ledger is recorded as a reference to the call that returned it, so that a replay carries its own ledgers along. */
function toRecordedArgument(value) {
  if (origins.has(value)) return origins.get(value);
  return isPlainObject(value) ? mapFields(value, (field) => origins.get(field) ?? field) : value;
}

/** A verdict has no origin, because it reaches later calls only through the log, which a replay cannot change. */
function noteOrigins(result, resultOf, verdictFields) {
  origins.set(result, { resultOf });
  for (const [field, value] of Object.entries(result))
    if (isObject(value) && !verdictFields.includes(field)) origins.set(value, { resultOf, field });
}

function record({ name, verdictFields }, rule) {
  return (...args) => {
    const result = rule(...args);
    const verdict = Object.fromEntries(verdictFields.map((field) => [field, result[field]]));
    const entry = serialize({ rule: name, at: Date.now(), args: args.map(toRecordedArgument), verdict });
    const length = Buffer.alloc(4);
    length.writeUInt32BE(entry.length);
    appendFileSync(path, Buffer.concat([length, entry]));
    noteOrigins(result, callCount, verdictFields);
    callCount += 1;
    return result;
  };
}

const loadScript = Module._extensions['.js'];
Module._extensions['.js'] = (module, filename) => {
  loadScript(module, filename);
  const rules = recordedRules.filter(({ file }) => filename.endsWith(`/${file}.js`));
  if (rules.length === 0) return;
  const wrappers = rules.map((rule) => [rule.name, record(rule, module.exports[rule.name])]);
  module.exports = { ...module.exports, ...Object.fromEntries(wrappers) };
};
