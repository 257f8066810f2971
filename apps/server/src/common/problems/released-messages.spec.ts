import { problemDocument } from '../http/problem-details.filter';
import { Rejected } from './rejected';
import { inCurrentWording } from './released-messages';

describe('inCurrentWording', () => {
  it('keeps the variable parts in order and as plain text', () => {
    expect(inCurrentWording('a$&% has a value that ends already, by request r1.')).toBe(
      'a$&% already has a temporary change, from change request r1.',
    );
  });

  it('rewords a released message inside another one', () => {
    expect(inCurrentWording('The webhook sends nothing now: its receiver answered 410 Gone.')).toBe(
      'The webhook is disabled: its endpoint returned 410 Gone.',
    );
  });

  it('prefers the longer of two messages with the same beginning', () => {
    expect(inCurrentWording('Its environments: dev. `include=environments` deletes them too.')).toBe(
      'The project has environments: dev. Set `include=environments` to delete them too.',
    );
  });

  it('leaves a message that only quotes a released one unchanged', () => {
    const message = 'must not be "It is published."';
    expect(inCurrentWording(message)).toBe(message);
  });

  it('applies to the detail and the errors of a problem document', () => {
    const request = { path: '/v1/changesets', requestId: 'r' };
    const emergency = new Rejected('forbidden', { detail: 'A token for programs has no emergency.' });
    expect(problemDocument(emergency, request).detail).toMatch(/^API tokens cannot make emergency changes/);
    const errors = [{ pointer: '/baseVersion', message: 'is only taken in an environment' }];
    expect(problemDocument(new Rejected('validation-failed', { errors }), request)).toMatchObject({
      detail: '/baseVersion: is only allowed in an environment',
      errors: [{ message: 'is only allowed in an environment' }],
    });
  });
});
