import type { Diagnostic } from '@codemirror/lint';
import { useMemo } from 'react';
import type { Parsed } from '../../json/json-tree';

/** Converts JSON syntax errors to editor diagnostics. */
export const useMistakes = ({ mistakes }: Parsed): readonly Diagnostic[] =>
  useMemo(() => mistakes.map((mistake) => ({ ...mistake, severity: 'error' })), [mistakes]);
