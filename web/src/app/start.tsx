import { render } from "preact";
import { holdWhilePressed } from "../ui/holdWhilePressed";
import { t } from "../ui/language";
import { App } from "./App";
import { followSite } from "../chain/changes";
import { installFunder } from "../chain/funder";
import { installApps } from "../chain/webApps";
import { APPS } from "./apps";

/**
 * Returns a message if this browser lacks a required feature. Without this check, the problem would look like a server
 * failure.
 */
function obstacle(): string | undefined {
  if (!isSecureContext) return t("Open this site over https://. Browsers need it to store keys.");
  if ("timeout" in AbortSignal && "locks" in navigator) return undefined;
  return t("This browser is too old. Update it, or update iOS on an iPhone.");
}

holdWhilePressed();
installApps(APPS);
installFunder(async (user, shortfall) =>
  (await import("../features/wallet/funding/FundingSheet")).fund(user, shortfall),
);
const root = document.getElementById("app") as HTMLElement;
const problem = obstacle();
if (problem === undefined) {
  void followSite();
  // The app also works without its service worker, which a browser refuses if the site may not store data.
  navigator.serviceWorker?.register(`/service-worker.js?${document.documentElement.lang}`).catch(() => undefined);
}
render(
  problem === undefined ? (
    <App />
  ) : (
    <main>
      <p role="alert">{problem}</p>
    </main>
  ),
  root,
);
