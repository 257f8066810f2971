// CI uses a fixed seed, so that only a code change can make it fail. When `CASES` is set, as in the nightly run, the
// seed is random.
const fc = require('../../../node_modules/fast-check/lib/fast-check.js');

if (process.env.CASES === undefined) fc.configureGlobal({ seed: 20_261_220 });
module.exports = fc;
