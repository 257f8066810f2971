import { Radio, Stack } from '@mantine/core';

interface RadioListProps<Value> {
  readonly label: string;
  readonly description?: string;
  readonly options: readonly { readonly value: Value; readonly label: string }[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

export const RadioList = <Value extends string>({ options, ...props }: RadioListProps<Value>) => (
  <Radio.Group {...props}>
    <Stack gap="xs" mt="xs">
      {options.map(({ value, label }) => (
        <Radio key={value} value={value} label={label} />
      ))}
    </Stack>
  </Radio.Group>
);
