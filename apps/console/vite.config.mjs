import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const node = process.env['CONSOLE_NODE'] ?? 'http://127.0.0.1:8080';

/**
 * `npx vite apps/console` serves the sources with hot reload, and proxies everything else to the node at CONSOLE_NODE.
 */
export default defineConfig(({ command }) => ({
  root: fileURLToPath(new URL('.', import.meta.url)),
  // The node may be served under a path prefix, so the built files use relative URLs.
  base: command === 'build' ? './' : '/console/',
  resolve: {
    alias: { '@config-guardian/values': fileURLToPath(new URL('../../libs/values/src', import.meta.url)) },
  },
  build: {
    target: 'es2022',
    license: { fileName: 'assets/licenses.md' },
    modulePreload: { polyfill: false },
    rolldownOptions: {
      // Otherwise the entry would contain every module of this library that any screen uses, because of its index.ts.
      treeshake: { moduleSideEffects: [{ test: /libs[\\/]values[\\/]/, sideEffects: false }] },
      // One file compresses better than the many small chunks that the entry shares with the screens.
      output: { codeSplitting: { groups: [{ name: 'shell', tags: ['$initial'] }] } },
    },
    reportCompressedSize: false,
    chunkSizeWarningLimit: 1_000,
  },
  server: {
    host: '127.0.0.1',
    proxy: {
      '/console/session': node,
      '/v1': node,
      '/ready': node,
      '/docs': node,
      '/downloads': node,
      '/problems': node,
    },
  },
}));
