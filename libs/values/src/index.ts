export { canonicalText } from './json/canonical-text';
export { compareDecimals, decimalOf, decimalText, isExactNumber, isMultiple, isIntegerDecimal } from './json/decimal';
export type { Decimal } from './json/decimal';
export { indentedChunks, indentJson } from './json/indent-json';
export { isSameJsonValue, sortedJsonText } from './json/json-equality';
export {
  appendToken,
  escapeToken,
  isAtOrBelow,
  pointerOf,
  tokensOf,
  unescapeToken,
  valueAt,
} from './json/json-pointer';
export { startPosition, malformedAt, MalformedJson, positionOf, assertValidSyntax } from './json/json-scanner';
export type { Expected } from './json/syntax-hints';
export type { JsonProblem, TextPosition } from './json/json-scanner';
export { JsonSpan } from './json/json-span';
export { JsonText, jsonText, RawNumber } from './json/json-text';
export { isJsonArray, isJsonObject, getOwnField, setOwnField } from './json/json-value';
export type { JsonObject, JsonValue } from './json/json-value';
export {
  endOfString,
  needsRawNumber,
  largestOrdinary,
  findRawNumbers,
  replaceNumbers,
  smallestOrdinary,
} from './json/raw-numbers';
export type { NumberRange } from './json/raw-numbers';
export { parseJson, parseStored, UnrepresentableJson } from './json/parse-json';
export type { ParseLimits } from './json/parse-json';
export { scalarToString } from './json/scalar-text';
export { maxPreviewLength, summarizeValue, valueKinds } from './json/value-summary';
export type { ValueSummary } from './json/value-summary';
export {
  referencedSecretName,
  findPlainReplacements,
  findSecretReferences,
  isSecretOrTemplate,
  placeholderNames,
  secretReplacingPlaintext,
} from './json/secret-references';
export type { SecretReferenceSite } from './json/secret-references';
export { shortenPair, truncate } from './text/excerpts';
export { formatCount, pluralize } from './text/plurals';
export { nodeHealthOf } from './product/node-health';
export { formatLastUse } from './text/key-use';
export { firstInvalidLine } from './text/invalid-line';
export { maxQuotedLength, shorten, sliceWellFormed } from './text/shorten';
export { describeOuterWhitespace, hasOuterWhitespace, trimOuterWhitespace } from './text/outer-whitespace';
export { spellingDistance } from './text/spelling-distance';
export { compareEnvironments, isProductionName, stageOfEnvironment, stageRankOf } from './product/environment-stage';
export { specialSpaceInName, specialSpaceInValue } from './text/special-spaces';
export { chatEventTypes, isChatFormat } from './product/chat-events';
export { formatApprovals } from './product/approvals';
export { isApprovalError, isPolicyError, isSafeguardError } from './product/policy-errors';
export { removalLabels } from './product/removed-content';
export type { RemovalReason } from './product/removed-content';
export { anyJsonSchemaId } from './product/any-json-schema';
export { findNameProblem } from './product/project-name';
export { chooseSchemaName, isNameOrNumbered } from './product/schema-name';
export { describeProxyResponse, isNodeProblem } from './product/proxy-response';
export { countInstances, describePendingRestarts, formatApp, groupByInstance } from './product/instances';
export { adviseOnBlockers, hasFailedRestart } from './product/restart-blockers';
export { describeDistanceFromOnset } from './product/suspects';
export { durationPattern, parseDuration } from './time/duration';
export { formatTimeSpan } from './time/time-span';
export { webhookLabel } from './product/webhook-label';
export {
  dayMs,
  instantsOf,
  isRepeated,
  nearestInstant,
  offsetsOfZone,
  offsetText,
  parseWallClock,
  wallClockText,
} from './time/wall-clock';
export { Backoff, backoffMs, withJitter } from './time/backoff';
export type { OffsetAt } from './time/wall-clock';
export { alignItems } from './diff/item-alignment';
export { diffJson } from './diff/json-diff';
export type { Change, JsonDiff, PatchOperation } from './diff/json-patch';
export { patchesForReplacement } from './diff/replacement-patches';
export { findStagedProjects, splitByStages } from './diff/staged-parts';
export { StructuralIds } from './diff/structural-ids';
export { fieldOf, hasFields, mergeDocuments, overridesIn } from './merge/merge-documents';
export type { MaybeJson, Merged, MergeSides, Override } from './merge/merge-documents';
export { fieldObstacles, fieldRisks, toPromotionItem } from './merge/promoted-fields';
export type { FieldMarks } from './merge/promoted-fields';
export { applyMergedEdits, mergeConcurrentEdits } from './merge/concurrent-edits';
export { applyPatch, PatchMismatch } from './diff/apply-patch';
export { summarizePatch } from './diff/patch-summary';
export type { PatchStep } from './diff/apply-patch';
export { applyInverse, applyInverses, followBase, inverseOf, leavesOf, rebaseInverse } from './merge/inverse';
export type { Inverse } from './merge/inverse';
export { diffLines, lineEdits, splitLines } from './diff/line-diff';
export type { LineHunk } from './diff/line-diff';
export type { LineConflict } from './merge/merge-lines';
export {
  escapedPlaceholderStart,
  hasTemplateConstructs,
  holdsPlainData,
  parseTemplate,
  templateFilters,
  templateText,
  textOf,
} from './json/templates';
export type { TemplateFilter, TemplatePart } from './json/templates';
export { maxFileContentBytes, maxFileDepth, maxFileMiB, tooDeepMessage, tooLargeMessage } from './formats/file-limits';
export { formatNames, formatOfFileName, isFormatName } from './formats/file-names';
export type { FormatName } from './formats/file-names';
export { metadataKeywords } from './json/metadata-keywords';
export {
  describeAudience,
  flagFormatAdvice,
  flagOf,
  flagSchema,
  hasFlagMarker,
  isPercent,
  parseFlagPath,
  targetedFlagOf,
} from './json/flags';
export type { Flag } from './json/flags';
export { inferSchema } from './json/infer-schema';
export { FileFormatError } from './formats/file-format-error';
export { moveLines, textWriteOf } from './merge/inverse';
export { mergeTextContents } from './merge/merge-lines';
export { promoteLines } from './merge/promote-lines';
export { mergesByLines } from './merge/text-values';
export { storedInverseOf } from './merge/stored-inverse';
export { parseContent, parseInverse, serializeOrNull } from './merge/stored-values';
export { planExpiry, planUndo } from './merge/undo-planner';
export type { BaseContents, ConfigState, LeftAlone } from './merge/undo-planner';
export { formatLevel, formatSample, levelOf } from './product/signal-counts';
export type { MeasuredCounts } from './product/signal-counts';
export { findContainedEdits } from './merge/change-in-content';
export type { Edit } from './merge/change-in-content';
export {
  createExpiryRisk,
  findLostContent,
  findReferencesWithoutSecrets,
  findSecretRisks,
} from './warnings/content-risks';
export type { ContentWrite } from './warnings/content-write';
export { findFlagRisks } from './warnings/flag-risks';
export { ignoresAnotherSignal, isRepeat } from './warnings/halted-repeats';
export type { HaltedConfig } from './warnings/halted-repeats';
export { fieldNameOf, maskChange, maskHunk, maskPasswords, passwordMask } from './warnings/mask-passwords';
export type { ValueLocation } from './warnings/mask-passwords';
export { findMisspelledFields } from './warnings/misspelled-fields';
export { looksLikePassword } from './warnings/password-patterns';
export { findBlockedIncludes, findSkippedKeys, isMissingInBase } from './warnings/promotion-risks';
export type { PromotionOmissions, SkipReason } from './warnings/promotion-risks';
export { mayShrink } from './warnings/shrinking';
export { findPlainPasswords, findValueRisks, mayHaveValueRisks } from './warnings/value-risks';
export { capWarnings, createWarning, formatConfigPath, maxWarningsPerCode, warningLevels } from './warnings/warning';
export type { Warning, WarningCode } from './warnings/warning';
