import { runLimitCases } from '../support/limits/documented/run-limit-cases';

// A case takes thousands of writes or a gigabyte, which takes long on a busy machine.
jest.setTimeout(1_200_000);

runLimitCases('nightly');
