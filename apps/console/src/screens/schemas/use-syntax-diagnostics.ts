import type { Diagnostic } from '@codemirror/lint';
import { useMemo } from 'react';
import type { ParsedJson } from '../../json/json-tree';

/** Converts JSON syntax errors to editor diagnostics. */
export const useSyntaxDiagnostics = ({ syntaxErrors }: ParsedJson): readonly Diagnostic[] =>
  useMemo(() => syntaxErrors.map((error) => ({ ...error, severity: 'error' })), [syntaxErrors]);
