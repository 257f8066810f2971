/** @jest-environment ./apps/console/test/browser.cjs */
// Imported first, so that its cleanup hooks apply to every file of the group.
import '@testing-library/react';
import { runGroup } from '../support/runner/run-group';

runGroup(__filename);
