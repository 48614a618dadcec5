import "../../ui/style.css";
import "../../ui/ui.css";
import { setLanguage } from "../../ui/language";
import shared from "../../ui/zh.json";
import own from "./zh.json";
import { ensureStorage } from "../../ui/storage";

ensureStorage();
// Entry point of `world.html`, the standalone viewer that runs from a local folder. The language is set before the page
// is imported, because modules translate their strings at load time.
if (navigator.language.startsWith("zh")) {
  setLanguage("zh-Hans", { ...shared, ...own });
  document.documentElement.lang = "zh-Hans";
}
void import("./FolderPage");
