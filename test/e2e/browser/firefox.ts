import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "puppeteer-core";
import { endWithParent } from "../../../devnet/endWithParent";
import { temporaryFolder } from "../../support/temporaryFolder";
import { findProgram } from "./chromium";

const PREFERENCES = {
  // The JSON viewer would replace an error response with a page of its own.
  "devtools.jsonview.enabled": false,
  // Send every request for another machine to a closed port. Firefox never uses a proxy for loopback addresses.
  "network.proxy.type": 1,
  "network.proxy.http": "127.0.0.1",
  "network.proxy.http_port": 9,
  "network.proxy.ssl": "127.0.0.1",
  "network.proxy.ssl_port": 9,
};

/**
 * Starts the Firefox that `FIREFOX` names, or else the one on the PATH. Puppeteer's own launcher is not used, because it
 * always turns off the site isolation that Firefox has by default.
 */
export async function startFirefox({ FIREFOX, PATH }: NodeJS.ProcessEnv = process.env): Promise<Browser> {
  const path = FIREFOX || findProgram(["firefox-esr", "firefox"], PATH);
  if (path === undefined) throw new Error("no browser: install Firefox, or name it in the variable FIREFOX");
  const profile = temporaryFolder("firefox-");
  const lines = Object.entries(PREFERENCES).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});`);
  writeFileSync(join(profile, "user.js"), lines.join("\n"));
  const child = spawn(path, ["--headless", "--profile", profile, "--remote-debugging-port=0"], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  endWithParent(child);
  const endpoint = await new Promise<string>((resolve, reject) => {
    let output = "";
    child.once("error", reject).once("exit", () => reject(new Error(`Firefox did not start: ${output}`)));
    child.stderr.on("data", (chunk) => {
      output += chunk;
      const [, url] = /listening on (ws:\S+)\s/.exec(output) ?? [];
      if (url !== undefined) resolve(url);
    });
  });
  // Puppeteer sends its own functions to the browser as text, so `tsx` must not convert it to CommonJS.
  const { connect } = await import("puppeteer-core");
  return connect({ browserWSEndpoint: `${endpoint}/session`, protocol: "webDriverBiDi" });
}
