import "@fontsource-variable/bricolage-grotesque/wght.css";
import "./shell/style.css";
import "./ui/ui.css";
import { applySettings } from "./shell/settings";

// The texts come first: modules translate their tables when they load.
applySettings()
  .then(() => import("./shell/start"))
  .catch(() => document.getElementById("failed")?.removeAttribute("hidden"));
