import "@fontsource-variable/bricolage-grotesque/wght.css";
import "./ui/style.css";
import "./ui/ui.css";
import { applySettings } from "./ui/settings";

// The texts come first: modules translate their tables when they load.
applySettings()
  .then(() => import("./app/start"))
  .catch(() => document.getElementById("failed")?.removeAttribute("hidden"));
