import { Checkbox, type CheckboxProps } from '@mantine/core';

export const EditorsCreateConfigs = (props: Pick<CheckboxProps, 'checked' | 'onChange'>) => (
  <Checkbox
    label="Editors can create configs"
    description="With approval, if changes need it. Writing schemas, deleting and rolling back stay with admins."
    {...props}
  />
);
