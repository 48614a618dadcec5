import { render } from "preact";
import { App } from "./App";
import { followSite } from "./changes";

/** Names what this browser lacks, which would otherwise look like a failure of the server. */
function obstacle(): string | undefined {
  if (!isSecureContext) return "Open this site by https://: browsers keep keys only there.";
  if ("timeout" in AbortSignal && "locks" in navigator) return undefined;
  return "This browser is too old for these pages. Update it; on an iPhone, update iOS.";
}

const [root, problem] = [document.getElementById("app") as HTMLElement, obstacle()];
if (problem === undefined) void followSite();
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
