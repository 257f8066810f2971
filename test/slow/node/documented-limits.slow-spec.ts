import { runLimitCases } from '../../support/limits/documented/run-limit-cases';

runLimitCases('slow');
