import { setLanguage } from "./language";

/** The supported languages, keyed by language tag, each with its native name. */
export const LANGUAGES = { en: "English", "zh-Hans": "简体中文" } as const;

/** The path of the Chinese translations, which the build merges from all `zh.json` files. */
declare const CHINESE_PATH: string;

export const language = (): string =>
  localStorage.getItem("language") ?? (navigator.language.startsWith("zh") ? "zh-Hans" : "en");

/** Returns the selected theme: `light`, `dark`, or an empty string to follow the device's setting. */
export const theme = (): string => localStorage.getItem("theme") ?? "";

export function choose(setting: "language" | "theme", value: string): void {
  localStorage.setItem(setting, value);
  location.reload();
}

/**
 * Applies the theme and loads the translations for the user's language. If they fail to load, the app stays in English.
 */
export async function applySettings(): Promise<void> {
  document.documentElement.dataset.theme = theme();
  if (language() !== "zh-Hans") return;
  const catalogue: Record<string, string> | undefined = await fetch(CHINESE_PATH)
    .then((response) => (response.ok ? response.json() : undefined))
    .catch(() => undefined);
  if (catalogue === undefined) return;
  setLanguage("zh-Hans", catalogue);
  document.documentElement.lang = "zh-Hans";
}
