import './ui/mantine-styles';
import './ui/console.css';
import './shell/shell.css';
import { MantineProvider } from '@mantine/core';
import { QueryClientProvider } from '@tanstack/react-query';
import { RouterProvider } from '@tanstack/react-router';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { queryClient } from './api/queries';
import { confirmLeaving, hasDrafts, reloadPage } from './editing/document/drafts';
import { router } from './router';
import { isAnyDialogLocked } from './ui/open-dialogs';
import { cssVariables, theme } from './ui/theme';

// The icon's URL is relative to the first page, and the browser would resolve it again after each navigation.
for (const icon of document.querySelectorAll<HTMLLinkElement>('link[rel=icon]')) icon.setAttribute('href', icon.href);

// An upgrade removes the previous build's files, so an open page has to reload. Drafts survive the reload.
addEventListener('vite:preloadError', () => reloadPage());
addEventListener('beforeunload', (event) => void (hasDrafts() && confirmLeaving(event)));
router.history.block({
  // A request that has succeeded may navigate by itself, so only the browser's buttons are blocked.
  blockerFn: ({ action }) => action !== 'PUSH' && action !== 'REPLACE' && isAnyDialogLocked(),
  enableBeforeUnload: isAnyDialogLocked,
});

createRoot(document.getElementById('root') as HTMLElement).render(
  <StrictMode>
    <MantineProvider theme={theme} cssVariablesResolver={cssVariables} defaultColorScheme="auto">
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router} />
      </QueryClientProvider>
    </MantineProvider>
  </StrictMode>,
);
