import { setLanguage } from "./language";

/** The supported languages, keyed by language tag, each with its native name. */
export const LANGUAGES = { en: "English", "zh-Hans": "简体中文" } as const;

const CHINESE = import.meta.glob<string>("../**/zh.json", { eager: true, query: "?url", import: "default" });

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
  const loading = Object.values(CHINESE).map(async (url) => (await fetch(url)).json() as Promise<object>);
  const catalogues = await Promise.all(loading).catch(() => undefined);
  if (catalogues === undefined) return;
  setLanguage("zh-Hans", Object.assign({}, ...catalogues) as Record<string, string>);
  document.documentElement.lang = "zh-Hans";
}
