import { existsSync } from "node:fs";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { portableConfig } from "./portableConfig";

/** Matches the settings that name a file with a secret. Deployment files and certificates are public. */
const SECRET_SETTING = /(keystore|passwordFile|[sS]ecretFile|keyFile|\(sslkey\))$/;

/**
 * Makes Git ignore a configuration file, whose URLs may contain API keys, and the secret files that it names. This
 * covers the files that an operator has written or copied by hand.
 */
export function keepSecretsOutOfGit(config: string): void {
  keepOutOfGit(config);
  for (const { setting, path } of portableConfig(config).inputs) {
    if (SECRET_SETTING.test(setting) && existsSync(path)) keepOutOfGit(path);
  }
}
