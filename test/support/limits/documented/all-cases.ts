import { accessCases } from './access-cases';
import { changeCases } from './change-cases';
import { configCases } from './config-cases';
import { fileCases } from './file-cases';
import { instanceCases } from './instance-cases';
import { requestCases } from './request-cases';
import type { LimitCases } from './limit-case';

export const allCases: LimitCases = {
  ...configCases,
  ...fileCases,
  ...changeCases,
  ...instanceCases,
  ...accessCases,
  ...requestCases,
};
