import { undoTitle } from './undo-title';

describe('undoTitle', () => {
  it.each([
    ['More replicas', 'Undo: More replicas'],
    ['Undo: More replicas', 'Redo: More replicas'],
    ['Redo: More replicas', 'Undo: More replicas'],
  ])('turns "%s" into "%s"', (title, expected) => expect(undoTitle(title)).toBe(expected));
});
