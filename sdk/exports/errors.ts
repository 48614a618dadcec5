/**
 * `SdkError` and its error codes. Each code comes with an explanation and a suggested remedy.
 *
 * @packageDocumentation
 */
export { SDK_ERRORS, SdkError, isSdkErrorCode } from "../errors";
export type { SdkErrorCode } from "../errors";
