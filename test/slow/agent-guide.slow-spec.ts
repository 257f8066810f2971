import { describeAgentGuide } from '../support/agent-guide';

// Compiling these examples takes longer than the rest of the guide, so only the nightly test runs them.
describeAgentGuide(['go', 'java']);
