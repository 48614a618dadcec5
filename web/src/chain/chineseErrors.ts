import translations from "./contractErrors.zh-Hans.json";

/**
 * The Chinese meanings and remedies of contract errors, apart from those in a `zh.json`. They have a chunk of their own,
 * because every visitor who reads Chinese downloads the `zh.json` files before the first page.
 */
export const CHINESE_ERRORS: Readonly<Record<string, string>> = translations;
