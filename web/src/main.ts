import "@fontsource-variable/bricolage-grotesque/wght.css";
import "./ui/style.css";
import "./ui/ui.css";
import { applySettings } from "./ui/settings";
import { ensureStorage } from "./ui/storage";

ensureStorage();
// Load the language before importing the app, because modules translate their strings at load time.
applySettings()
  .then(() => import("./app/start"))
  .catch(() => document.getElementById("failed")?.removeAttribute("hidden"));
