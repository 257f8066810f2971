import { defineEvent } from '../storage/consensus/domain-event';

/** A user requested a test delivery or a redelivery. */
export const deliveryRequested = defineEvent('webhook.delivery-asked')<{
  readonly webhookId: string;
  readonly index: number;
}>();

/** A deleted webhook was restored. It resumes with the next event. */
export const webhookRestored = defineEvent('webhook.restored')<{ readonly webhookId: string }>();
