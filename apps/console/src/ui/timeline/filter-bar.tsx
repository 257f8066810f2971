import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { ReactNode } from 'react';
import { TimeFilter } from './time-filter';
import { timeParams, type TimeSearch } from './time-search';
import './filter-bar.css';

interface FilterBarProps {
  readonly label: string;
  /** All filters in the URL. */
  readonly search: TimeSearch;
  /** Receives the parameters that change. Undefined removes one. */
  readonly onChange: (changes: TimeSearch) => void;
  /** The production filter, if there is one. It stays visible on a phone, where the others are collapsed. */
  readonly production: { readonly isOn: boolean; readonly title?: string; readonly toggle: () => void } | false;
  readonly isInitiallyOpen: boolean;
  readonly children: ReactNode;
}

const unset = (names: readonly string[]) => Object.fromEntries(names.map((name) => [name, undefined]));

/** The time range and the other filters above a timeline. */
export function FilterBar({ label, search, onChange, production, isInitiallyOpen, children }: FilterBarProps) {
  const [isOpen, panel] = useDisclosure(isInitiallyOpen);
  return (
    <div className="filter-bar" role="search" aria-label={label}>
      <TimeFilter search={search} onChange={(range) => onChange({ ...unset(timeParams), ...range })} />
      <div className="filter-row">
        {production && (
          <div className="filter-toggles">
            <button type="button" aria-pressed={production.isOn} title={production.title} onClick={production.toggle}>
              Any production
            </button>
          </div>
        )}
        <Button variant="default" hiddenFrom="sm" aria-expanded={isOpen} onClick={panel.toggle}>
          More filters
        </Button>
        <div className="filter-fields" data-open={isOpen || undefined}>
          {children}
        </div>
        {Object.values(search).some(Boolean) && (
          <Button variant="subtle" color="gray" onClick={() => onChange(unset(Object.keys(search)))}>
            Clear
          </Button>
        )}
      </div>
    </div>
  );
}
