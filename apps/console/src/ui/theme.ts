import { createTheme, type CSSVariablesResolver, type MantineColorsTuple } from '@mantine/core';

/** The shades have enough contrast for small text in both light and dark mode. */
export const theme = createTheme({
  primaryColor: 'indigo',
  primaryShade: { light: 8, dark: 8 },
  black: '#1b1f26',
  colors: {
    // Slightly blue, to match the borders and text of the light scheme.
    dark: [
      '#e3e6ea',
      '#b9c1cb',
      '#a9b4c0',
      '#7d8793',
      '#3d444e',
      '#2c3139',
      '#22262d',
      '#16181d',
      '#121418',
      '#0d0e11',
    ] as unknown as MantineColorsTuple,
  },
  autoContrast: true,
  defaultRadius: 'md',
  radius: { md: '0.375rem' },
  cursorType: 'pointer',
  fontFamily: 'system-ui, "Segoe UI", Roboto, "Noto Sans", "Helvetica Neue", Arial, sans-serif',
  fontFamilyMonospace: 'ui-monospace, "Cascadia Mono", "SF Mono", Menlo, "DejaVu Sans Mono", monospace',
  // Body text is the same size as the text in controls.
  fontSizes: { xs: '0.75rem', sm: '0.875rem', md: '0.875rem' },
  fontWeights: { medium: '500' },
  headings: {
    fontWeight: '600',
    sizes: {
      h1: { fontSize: '1.25rem', lineHeight: '1.3' },
      h2: { fontSize: '0.9375rem' },
      h3: { fontSize: '0.875rem' },
    },
  },
  components: {
    Modal: {
      defaultProps: {
        centered: true,
        radius: 10,
        overlayProps: { backgroundOpacity: 0.45 },
        closeButtonProps: { 'aria-label': 'Close' },
      },
      styles: { title: { fontSize: '1rem', fontWeight: 600, lineHeight: 1.3 } },
    },
    // A `header` element would be announced as a second banner of the page.
    ModalHeader: { defaultProps: { component: 'div' } },
    // Dialogs, menus and tooltips render inside a landmark, where screen reader users can find them.
    Portal: { defaultProps: { target: '#overlays' } },
    // Mantine's placeholder takes the focus without being a menu item, which confuses screen reader users.
    Menu: { defaultProps: { withInitialFocusPlaceholder: false } },
    Tooltip: { defaultProps: { withArrow: true, openDelay: 300, events: { hover: true, focus: true, touch: false } } },
    // The default title colors lack contrast on the tinted background, so only the icon keeps them.
    Alert: { styles: { title: { color: 'var(--mantine-color-text)' } } },
    InputWrapper: { defaultProps: { withAsterisk: false } },
    // By default, the keyboard cannot reach this button.
    PasswordInput: { defaultProps: { visibilityToggleButtonProps: { 'aria-label': 'Show password', tabIndex: 0 } } },
    Anchor: { defaultProps: { underline: 'hover' } },
  },
});

export const cssVariables: CSSVariablesResolver = () => ({
  variables: {},
  light: {
    '--mantine-color-dimmed': '#52606d',
    '--mantine-color-placeholder': '#66727f',
    '--mantine-color-anchor': '#364fc7',
    '--mantine-color-error': '#c92a2a',
    '--console-line': '#e2e6eb',
    '--console-edge': '#8a94a0',
    '--console-side': '#f7f8fa',
    '--console-selected': '#e8ebf0',
    '--console-sunken': '#f4f6f8',
    '--console-ink': '100%',
    '--console-tint': '10%',
    '--console-added': '#dcf5e3',
    '--console-removed': '#fde4e4',
    '--console-found': '#ffec99',
    '--console-string': '#0b6b3a',
    '--console-number': '#8a3600',
    '--console-name': '#364fc7',
    '--console-word': '#862e9c',
  },
  dark: {
    '--mantine-color-dimmed': '#a9b4c0',
    '--mantine-color-placeholder': '#8b97a4',
    '--mantine-color-anchor': '#a5b8ff',
    '--mantine-color-error': '#ff9b9b',
    '--mantine-color-red-light': 'var(--console-removed)',
    '--mantine-color-orange-light': '#43290f',
    '--mantine-color-green-light': 'var(--console-added)',
    '--mantine-color-gray-light': 'var(--console-selected)',
    '--console-line': '#2c3139',
    '--console-edge': '#7d8793',
    '--console-side': '#101215',
    '--console-selected': '#252930',
    '--console-sunken': '#1e2127',
    '--console-ink': '40%',
    '--console-tint': '30%',
    '--console-added': '#163d26',
    '--console-removed': '#4a2023',
    '--console-found': '#4d3d00',
    '--console-string': '#8ce0ab',
    '--console-number': '#ffc078',
    '--console-name': '#a5b8ff',
    '--console-word': '#e5a8f5',
  },
});
