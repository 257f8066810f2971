import threads from 'node:worker_threads';
import { SchemasModule } from './schemas.module';
import { SchemaValidator } from './validation/schema-validator';

it('starts a validation thread with the node', async () => {
  const { Worker } = threads;
  const createWorker = jest.spyOn(threads, 'Worker').mockImplementation((...args) => new Worker(...args));
  const schemas = new SchemasModule(new SchemaValidator());
  try {
    schemas.onApplicationBootstrap();
    expect(createWorker).toHaveBeenCalledTimes(1);
  } finally {
    createWorker.mockRestore();
    await schemas.onModuleDestroy();
  }
});
