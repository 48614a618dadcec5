import { resolve } from "node:path";
import { configError } from "../../runtime/config/settings";
import type { Listening } from "../../runtime/http/listen";
import type { Service } from "../site/service";
import { databaseChoiceOf } from "../site/storeChoice";
import { IDENTITY } from "./declaration";
import type { IdentityConfig } from "./identityConfig";

export const IDENTITY_SERVICE: Service<typeof IDENTITY, IdentityConfig & Listening> = {
  declaration: IDENTITY,
  resolve(settings, site) {
    const { google, apple } = settings;
    const { origin } = site.settings;
    if (origin === undefined && (google ?? apple) !== undefined) {
      throw configError([
        "origin: set this to the web app's origin. Google and Apple redirect players there after login.",
      ]);
    }
    return {
      ...settings,
      ...site.address,
      ...site.behindWeb,
      origin,
      google: google && { ...google, secretFile: resolve(site.folder, google.secretFile) },
      apple: apple && { ...apple, secretFile: resolve(site.folder, apple.secretFile) },
      files: site.urlOf("files"),
      chainId: Number(site.chains[0].chainId),
      store: site.storeOf(IDENTITY),
      secretsKeyFile: site.secretsKeyFile,
    };
  },
  server: (config) => config,
  storeChoice: databaseChoiceOf(IDENTITY),
  loadStorage: () => import("./identityData"),
  start: async (config, { log }) => (await import("./startIdentity")).startIdentity(config, log),
};
