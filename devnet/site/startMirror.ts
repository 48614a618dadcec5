import { spawn } from "node:child_process";
import { once } from "node:events";
import type { FileServerStatus } from "../../protocol/api/fileServerApi";
import { builtProgram } from "../../tools/build/targets.cjs";
import { childEnvironment } from "../childEnvironment";
import { endWithParent } from "../endWithParent";
import { freePort } from "../nodes/nodes";
import { until } from "./passTime";

/**
 * Starts a self-hosted mirror with `npm run site -- private`. Resolves once the mirror has requested every file that
 * the indexer lists from the site.
 */
export async function startMirror(site: string, directory: string, owner?: string) {
  const port = await freePort();
  const options = ["--site", site, "--directory", directory, "--port", `${port}`, ...(owner ? ["--owner", owner] : [])];
  const child = spawn(process.execPath, [await builtProgram("site"), "private", ...options], {
    env: childEnvironment({ NODE_OPTIONS: "" }),
    stdio: ["ignore", "ignore", "inherit"],
  });
  endWithParent(child);
  const url = `http://127.0.0.1:${port}`;
  const exited = once(child, "exit");
  const status = async () => (await (await fetch(`${url}/file-server`)).json()) as FileServerStatus;
  await until("the private host", async () => (await status().catch(() => undefined))?.copiedAt !== undefined);
  const stop = async (): Promise<void> => {
    child.kill("SIGKILL");
    await exited;
  };
  return { url, status, stop };
}
