// Lowers the bcrypt cost in tests. Hashing or verifying a password deliberately takes 200 ms of CPU time, and tests do
// it at every start and login. The cost is stored in the hash, so verification gets faster too.
const bcrypt = require('@node-rs/bcrypt');

const { hash } = bcrypt;
const minCost = 4;
bcrypt.hash = (password, cost, ...rest) =>
  hash(password, process.env.TEST_PASSWORDS === 'real' ? cost : minCost, ...rest);
