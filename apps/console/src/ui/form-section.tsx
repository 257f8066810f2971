import { Stack, Title } from '@mantine/core';
import type { ReactNode } from 'react';

interface FormSectionProps {
  readonly title: string;
  readonly description: string;
  readonly children: ReactNode;
}

/** A group of settings, with its explanation alongside if there is room. */
export const FormSection = ({ title, description, children }: FormSectionProps) => (
  <section className="form-section" aria-label={title}>
    <div>
      <Title order={2}>{title}</Title>
      <p className="hint">{description}</p>
    </div>
    <Stack>{children}</Stack>
  </section>
);
