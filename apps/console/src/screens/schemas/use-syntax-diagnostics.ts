import type { Diagnostic } from '@codemirror/lint';
import { useMemo } from 'react';
import type { Parsed } from '../../json/json-tree';

/** Converts JSON syntax errors to editor diagnostics. */
export const useSyntaxDiagnostics = ({ syntaxErrors }: Parsed): readonly Diagnostic[] =>
  useMemo(() => syntaxErrors.map((error) => ({ ...error, severity: 'error' })), [syntaxErrors]);
