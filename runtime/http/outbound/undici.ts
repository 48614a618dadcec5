/* eslint-disable @typescript-eslint/no-require-imports */
import type { Client, Dispatcher, buildConnector } from "undici";

/** The parts of undici that are used here. `request` and `connect` are methods that its main module gives to clients. */
interface Undici {
  readonly Client: typeof Client;
  readonly buildConnector: typeof buildConnector;
  readonly request: (this: Client, options: Dispatcher.RequestOptions) => Promise<Dispatcher.ResponseData>;
  readonly connect: (this: Client, options: object) => Promise<Dispatcher.ConnectData>;
}

let loaded: Undici | undefined;

/**
 * Loads undici on first use, so that a command without requests starts no slower. Its main module is avoided, because
 * that installs a global dispatcher, which `fetch` and Hardhat would then use.
 */
export function undici(): Undici {
  loaded ??= {
    Client: require("undici/lib/dispatcher/client.js"),
    buildConnector: require("undici/lib/core/connect.js"),
    request: require("undici/lib/api/api-request.js"),
    connect: require("undici/lib/api/api-connect.js"),
  };
  return loaded;
}
