import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { ChainAccess } from "../../relayer/app/chainAccess";
import type { ChainConfig } from "../../relayer/config/config";
import { refuse } from "../../runtime/config/settings";
import { HttpError } from "../../runtime/http/httpError";
import { listen } from "../../runtime/http/listen";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import type { FilesConfig } from "./filesConfig";
import { buildFiles } from "./filesServer";
import { GameFiles, type Registry } from "./gameFiles";
import type { Bucket } from "./store/bucket";
import { diskBucket } from "./store/diskBucket";
import { FileStore } from "./store/fileStore";
import { s3Bucket } from "./store/s3Bucket";

const READ_MS = 8_000;

/** Serves the games' files. Throws CONFIG_INVALID if the port is taken. @param registry Address of `GameRegistry`. */
export async function startFiles(config: FilesConfig, home: ChainConfig, registry: string, log: Log): Promise<Started> {
  const store = new FileStore(await bucketOf(config, log), systemClock);
  // A wrong key stops the start, not the first upload.
  await store.used();
  const app = buildFiles(
    new GameFiles(store, config, registryAt(new ChainAccess(home), registry, log)),
    config.proxies,
    systemClock,
    log,
  );
  return {
    address: await listen(app, config, "files.port"),
    parts: [async (signal) => signal.aborted || once(signal, "abort")],
    closables: [{ name: "files", close: () => app.close() }],
  };
}

async function bucketOf({ directory, s3 }: FilesConfig, log: Log): Promise<Bucket> {
  if (s3 === undefined) return diskBucket(directory);
  const { secretFile, ...settings } = s3;
  const secret = await readFile(secretFile, "utf8").catch((): never => {
    throw refuse([`files.s3.secretFile: ${secretFile} cannot be read: write the secret access key into it`]);
  });
  return s3Bucket({ ...settings, secretAccessKey: secret.trim() }, log);
}

function registryAt(access: ChainAccess, address: string, log: Log): Registry {
  const silent = (error: unknown): never => {
    log.warn({ error }, "registry not read");
    throw new HttpError(503, "CHAIN_SILENT", "the chain does not answer: try again");
  };
  const view = <Value>(name: string, ...args: unknown[]) =>
    access.view(GAME_REGISTRY, address, name, args, AbortSignal.timeout(READ_MS)).catch(silent) as Promise<Value>;
  return {
    uriOf: async (id) => (id === 0 || id > (await view<bigint>("gameCount")) ? "" : view<string>("metadataOf", id)),
    async rulesOf(id) {
      const { rules, callGas } = await view<{ readonly rules: string; readonly callGas: bigint }>("gameOf", id);
      const code = await access.request("eth_getCode", [rules, "latest"], AbortSignal.timeout(READ_MS)).catch(silent);
      return { code: code as string, callGas: Number(callGas) };
    },
  };
}
