import { render } from "preact";
import { holdWhilePressed } from "../ui/holdWhilePressed";
import { t } from "../ui/language";
import { App } from "./App";
import { followSite } from "../chain/changes";
import { installFunder } from "../chain/funder";
import { installApps } from "../chain/webApps";
import { APPS } from "./apps";

holdWhilePressed();
installApps(APPS);
installFunder(async (user, shortfall) =>
  (await import("../features/wallet/funding/FundingSheet")).fund(user, shortfall),
);
const root = document.getElementById("app") as HTMLElement;
if (isSecureContext) {
  followSite();
  // The app also works without its service worker, which a browser refuses if the site may not store data.
  navigator.serviceWorker?.register(`/service-worker.js?${document.documentElement.lang}`).catch(() => undefined);
}
render(
  isSecureContext ? (
    <App />
  ) : (
    <main>
      <p role="alert">{t("Open this site over https://. Browsers need it to store keys.")}</p>
    </main>
  ),
  root,
);
