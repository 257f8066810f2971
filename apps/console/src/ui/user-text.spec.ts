import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { UserText } from './user-text';

describe('UserText', () => {
  it('makes bidirectional control characters visible', () => {
    const name = createElement(UserText, null, 'invoice \u202egnp.exe');
    expect(renderToStaticMarkup(name)).toBe('<bdi class="user-text">invoice ⟨U+202E⟩gnp.exe</bdi>');
  });
});
