/** @jest-environment ./apps/console/test/browser.cjs */
import { act, renderHook } from '@testing-library/react';
import { usePinned, usePinnedFields } from './use-pinned';

describe('usePinned', () => {
  it('follows the server while its dialog is closed, and keeps the version that it opened with', () => {
    const initialProps = { version: 1, isOpen: false };
    const { result, rerender } = renderHook(({ version, isOpen }) => usePinned({ version }, isOpen), { initialProps });
    rerender({ version: 2, isOpen: false });
    rerender({ version: 2, isOpen: true });
    expect(result.current).toMatchObject({ record: { version: 2 }, isOutdated: false });
    rerender({ version: 3, isOpen: true });
    expect(result.current).toMatchObject({ record: { version: 2 }, isOutdated: true });
    act(() => result.current.repin());
    expect(result.current).toMatchObject({ record: { version: 3 }, isOutdated: false });
  });
});

describe('usePinnedFields', () => {
  function renderEditedForm() {
    const initialProps = { name: 'shop', tags: ['a'], note: null as string | null };
    const form = renderHook(usePinnedFields<typeof initialProps>, { initialProps });
    act(() => form.result.current.edit({ name: 'mine', note: 'mine' }));
    return form;
  }

  it('shows a change of another field, and does not send that field', () => {
    const { result, rerender } = renderEditedForm();
    rerender({ name: 'shop', tags: ['b'], note: null });
    expect(result.current).toMatchObject({ values: { name: 'mine', tags: ['b'] }, isOutdated: false });
    expect(result.current.edits).toEqual({ name: 'mine', note: 'mine' });
  });

  it.each([
    ['repin', { name: 'mine', note: 'mine again' }],
    ['takeLatest', { name: 'mine' }],
  ] as const)('stays outdated after a change of an edited field, until %s', (choice, edits) => {
    const { result, rerender } = renderEditedForm();
    rerender({ name: 'shop', tags: ['a'], note: 'theirs' });
    act(() => result.current.edit({ note: 'mine again' }));
    expect(result.current.isOutdated).toBe(true);
    act(() => result.current[choice]?.());
    expect([result.current.isOutdated, result.current.edits]).toEqual([false, edits]);
  });

  it('forgets an edit once the server has its value', () => {
    const { result, rerender } = renderEditedForm();
    rerender({ name: 'mine', tags: ['a'], note: 'mine' });
    rerender({ name: 'later', tags: ['a'], note: null });
    expect(result.current).toMatchObject({ values: { name: 'later' }, isEdited: false, isOutdated: false });
  });
});
