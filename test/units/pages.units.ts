/** @jest-environment ./apps/console/test/browser.cjs */
// Imported first, because its hooks apply to all spec files.
import '@testing-library/react';
import { filesIn, runTogether } from '../support/run-together';

runTogether(filesIn(['apps/console/src'], '.spec.tsx'));
