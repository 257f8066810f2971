import { pluralize } from '@config-guardian/values';
import { Button, Stack, Text } from '@mantine/core';
import type { RiskQuestion } from '../../api/risk-questions';
import { Dialog } from '../../ui/dialog';
import { WriteWarnings } from './write-warnings';
import { DialogButtons } from '../../ui/dialog-buttons';

/** Above the dialog that has sent the write. */
const zIndex = 250;

/** Asks whether to accept the risks for which the server has refused a write. */
export function RiskDialog({ question: { risks, answer } }: { readonly question: RiskQuestion }) {
  const decline = (): void => answer(false);
  const title = risks.length === 1 ? 'Accept this risk?' : 'Accept these risks?';
  return (
    <Dialog isStacked title={title} size="lg" zIndex={zIndex} onClose={decline}>
      <Stack>
        <WriteWarnings warnings={risks} onRemedy={decline} />
        <Text size="sm">The change is saved only if you accept.</Text>
        {/* Cancel has the focus, so that a second Enter accepts nothing. */}
        <DialogButtons gap="sm" onCancel={decline} isCancelFocused>
          <Button color="red" onClick={() => answer(true)}>
            Accept {pluralize(risks.length, 'risk')}
          </Button>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}
