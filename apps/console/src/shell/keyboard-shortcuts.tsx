import { Anchor, Kbd, Text } from '@mantine/core';
import { nodeUrl } from '../api/urls';
import { Dialog } from '../ui/dialog';

const shortcuts = [
  ['Ctrl+K', 'Search configs, projects, schemas and screens'],
  ['/', 'Filter the list'],
  ['Ctrl+S', 'Review your edits, in the editor or the table'],
  ['Ctrl+Enter', 'Publish from the review'],
  ['Ctrl+Z', 'Undo, in the form or the JSON editor'],
  ['Ctrl+Space', 'Show suggestions in the JSON editor'],
  ['Alt+↑ Alt+↓', 'Move a list entry'],
  ['?', 'Show this list'],
] as const;

export function KeyboardShortcuts({ onClose }: { onClose: () => void }) {
  return (
    <Dialog onClose={onClose} title="Keyboard shortcuts">
      <table className="rows">
        <tbody>
          {shortcuts.map(([key, description]) => (
            <tr key={key}>
              <td className="col-narrow">
                <Kbd>{key}</Kbd>
              </td>
              <td>{description}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Text mt="md">
        To automate your work, try the REST API in the{' '}
        <Anchor underline="always" href={`${nodeUrl}/docs`}>
          API documentation
        </Anchor>
        .
      </Text>
    </Dialog>
  );
}
