import { exec } from "node:child_process";
import { once } from "node:events";
import { watch } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { boardHeaders } from "../../protocol/game/tableProtocol";
import { Mutex } from "../mutex";
import { rulesOfCode } from "../rules/ruleBook";
import { readRules, requireSameKind } from "./checkRules";
import { CommandError } from "./commandError";
import type { DevGame } from "./devGame";
import { bundle, packGame } from "./packGame";
import { announceWait } from "../announceWait";

/** Debounce delay between a file change and the rebuild. */
const SETTLE_MS = 100;
/** Matches the paths that are not watched. On Linux, each watched folder uses one of a limited number of watches. */
const IGNORED = /^(node_modules|\.)|^published\.json$/;

/**
 * Starts a local preview server for the game in `folder`, and returns its URL. The preview shows all seats side by
 * side, in the same sandbox that a site uses, and reloads when the game changes. A change to a Solidity file also runs
 * `npm run compile`.
 * @param installed The folder that contains the installed package's JavaScript modules.
 */
export async function dev(
  folder: string,
  installed: string,
  port: number,
  say: (line: string) => void,
): Promise<string> {
  const page = await bundle(installed, "./devPage.js");
  const listeners = new Set<ServerResponse>();
  const mutex = new Mutex();
  let game = {} as DevGame;
  let board = new Uint8Array() as Uint8Array;
  let timer = undefined as NodeJS.Timeout | undefined;
  let isUncompiled = false;
  const compile = () => promisify(exec)("npm run --silent compile", { cwd: folder });
  const rebuild = async (): Promise<void> => {
    const before = JSON.stringify(game);
    try {
      if (isUncompiled) await announceWait("the rules to compile", compile(), say);
      isUncompiled = false;
      const { source, manifest, files } = await packGame(folder);
      const { abi, code, callGas } = readRules(join(folder, source.contract));
      requireSameKind(await (await rulesOfCode(code)).isLive(), manifest);
      game = { manifest, compiled: { abi, callGas, deployedBytecode: code } };
      board = files.get(manifest.board.cid) as Uint8Array;
    } catch (error) {
      game = { problem: (error as Error).message };
      say((error as Error).message);
    }
    if (JSON.stringify(game) !== before) for (const listener of listeners) listener.write("data: changed\n\n");
  };
  await rebuild();
  watch(folder, { recursive: true, ignore: IGNORED }, (_event, file) => {
    if (file === null) return;
    isUncompiled ||= file.endsWith(".sol");
    clearTimeout(timer);
    timer = setTimeout(() => void mutex.runExclusive(rebuild), SETTLE_MS);
  });
  const server = createServer(({ url = "", headers }, response) => {
    // Check the Host header to prevent DNS rebinding attacks.
    if (!/^(localhost|127\.0\.0\.1):/.test(headers.host ?? "")) return response.writeHead(403).end();
    if (url === "/board") return response.writeHead(200, boardHeaders()).end(board);
    if (url === "/game") {
      return response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(game));
    }
    if (url !== "/changes") return response.writeHead(200, { "content-type": "text/html" }).end(page);
    listeners.add(response.once("close", () => listeners.delete(response)));
    return response.writeHead(200, { "content-type": "text/event-stream" }).flushHeaders();
  });
  await once(server.listen(port, "127.0.0.1"), "listening").catch((cause: unknown) => {
    throw new CommandError(`Cannot listen on port ${port}, which may be in use. Choose another port with --port.`, {
      cause,
    });
  });
  return `http://localhost:${(server.address() as AddressInfo).port}`;
}
