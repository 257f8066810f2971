import { type ReactNode, useState } from 'react';
import { ConfirmDialog } from './confirm-dialog';

interface Question {
  readonly label: string;
  readonly message: ReactNode;
  readonly onConfirm: () => void;
}

/** A confirmation for a step that only sometimes needs one. The caller renders `dialog`. */
export function useConfirmDialog(): { readonly ask: (question: Question) => void; readonly dialog: ReactNode } {
  const [question, setQuestion] = useState<Question>();
  const dialog = question && (
    <ConfirmDialog isOpen label={question.label} onConfirm={question.onConfirm} onClose={() => setQuestion(undefined)}>
      {question.message}
    </ConfirmDialog>
  );
  return { ask: setQuestion, dialog };
}
