import { Alert } from '@mantine/core';

const maxListedWarnings = 5;

export const FileWarnings = ({ warnings }: { warnings: readonly string[] }) =>
  warnings.length > 0 && (
    <Alert color="orange" role="status">
      {warnings.slice(0, maxListedWarnings).map((warning) => (
        <div key={warning}>{warning}</div>
      ))}
      {warnings.length > maxListedWarnings && `and ${warnings.length - maxListedWarnings} more`}
    </Alert>
  );
