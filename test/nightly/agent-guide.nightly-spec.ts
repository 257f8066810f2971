import { describeAgentGuide } from '../support/agent-guide';

describeAgentGuide();
