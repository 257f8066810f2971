import type { Project } from '../../ui/project-family';
import { SearchSelect } from '../../ui/search-select';

interface SourceChoiceProps {
  readonly sources: readonly Project[];
  readonly isRequired: boolean;
  readonly value: string | null;
  readonly onChange: (projectId: string | null) => void;
}

/** Selects the project whose setup a new project copies. */
export const SourceChoice = ({ sources, isRequired, value, onChange }: SourceChoiceProps) => (
  <SearchSelect
    label="Set it up like"
    description="Copies the environments, roles, protection and safeguards, but no configs or secrets."
    placeholder={isRequired ? 'Select a project' : 'Optional'}
    required={isRequired}
    clearable={!isRequired}
    clearButtonProps={{ 'aria-label': 'Clear the project to copy' }}
    data={sources.map(({ id, name }) => ({ value: id, label: name }))}
    value={value}
    onChange={onChange}
  />
);
