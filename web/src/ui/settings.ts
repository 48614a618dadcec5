import { setLanguage } from "./language";

/** Languages by their tags, each in its own words. */
export const LANGUAGES = { en: "English", "zh-Hans": "简体中文" } as const;

const CHINESE = import.meta.glob<string>("../**/zh.json", { eager: true, query: "?url", import: "default" });

export const language = (): string =>
  localStorage.getItem("language") ?? (navigator.language.startsWith("zh") ? "zh-Hans" : "en");

/** `light`, `dark`, or empty for the device's own. */
export const theme = (): string => localStorage.getItem("theme") ?? "";

export function choose(setting: "language" | "theme", value: string): void {
  localStorage.setItem(setting, value);
  location.reload();
}

/** Sets the theme, and loads the visitor's language. If that fails, the pages are in English. */
export async function applySettings(): Promise<void> {
  document.documentElement.style.colorScheme = theme();
  if (language() !== "zh-Hans") return;
  const loading = Object.values(CHINESE).map(async (url) => (await fetch(url)).json() as Promise<object>);
  const catalogues = await Promise.all(loading).catch(() => undefined);
  if (catalogues === undefined) return;
  setLanguage("zh-Hans", Object.assign({}, ...catalogues) as Record<string, string>);
  document.documentElement.lang = "zh-Hans";
}
