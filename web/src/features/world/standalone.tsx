import "../../ui/style.css";
import "../../ui/ui.css";
import { setLanguage } from "../../ui/language";
import shared from "../../ui/zh.json";
import own from "./zh.json";

// Entry point of `world.html`, which runs from a folder. The texts come first: modules translate their tables when they load.
if (navigator.language.startsWith("zh")) {
  setLanguage("zh-Hans", { ...shared, ...own });
  document.documentElement.lang = "zh-Hans";
}
void import("./FolderPage");
