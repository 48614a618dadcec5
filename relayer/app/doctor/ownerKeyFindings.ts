import { globSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { BSC_CHAIN_ID } from "../../../protocol/chains";
import { keystoreAddress, loadPrivateKey, type KeyOptions } from "../../../runtime/config/keystore";
import { passwordFileOf } from "../../../runtime/secrets/passwordFile";
import type { RelayerConfig } from "../../config/config";
import { ChainAccess } from "../chainAccess";
import { readOwnValidator } from "../ownValidator";
import { fail, find, type Finding } from "./finding";
import { knownAddress } from "./keyFindings";

const SILENT: KeyOptions = { prompt: undefined, warn: () => undefined };
const REMEDY =
  "Whoever breaks into this machine can take the collateral. Copy the keystore and its password to a safe place, " +
  "check that the copy opens, and then delete both here and from this machine's backups.";

/**
 * On the mainnet, checks that the folders of the keys do not hold a validator's owner key together with its password.
 * It recognizes the keystore by the name that `init` gives it, or by the owner's address in the registry.
 */
export async function ownerKeyFindings(config: RelayerConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  if (!config.chains.some(({ chainId }) => chainId === BSC_CHAIN_ID)) return [];
  const sources = [config.signer, config.nextSigner, config.sender];
  const local = sources.flatMap((source) => (source !== undefined && "keystore" in source ? [source] : []));
  const folders = new Set([join(config.directory, "keys"), ...local.map(({ keystore }) => dirname(keystore))]);
  const filesLike = (pattern: string): readonly string[] =>
    [...folders].flatMap((cwd) => globSync(pattern, { cwd }).map((name) => join(cwd, name)));
  const passwords = new Set([
    ...filesLike("**/*.password"),
    ...local.flatMap(({ passwordFile }) => passwordFile ?? []),
  ]);
  const finding = await find("owner", "keeps its key off this machine", REMEDY, async () => {
    const owner = await registeredOwner(config, signal);
    for (const keystore of filesLike("**/*.json")) {
      if (!(await isOwnerKey(keystore, owner, passwords))) continue;
      const password = await passwordOf(keystore, passwords);
      if (password !== undefined) fail(`${keystore} is here with its password, ${password}`);
    }
    return `no owner's key with its password is in ${[...folders].join(" or ")}`;
  });
  return [finding];
}

/** Returns the owner's address according to the registry. Other checks report if the registry cannot be read. */
async function registeredOwner(config: RelayerConfig, signal: AbortSignal): Promise<string | undefined> {
  const home = config.chains.find(({ registry }) => registry !== undefined);
  const known = await Promise.all([config.signer, config.nextSigner].map(async (key) => key && knownAddress(key)));
  const signers = known.filter((address) => address !== undefined);
  if (home?.registry === undefined || signers.length === 0) return undefined;
  const own = await readOwnValidator(new ChainAccess(home), home.registry, signers, signal).catch(() => undefined);
  return own?.account;
}

async function isOwnerKey(
  keystore: string,
  owner: string | undefined,
  passwords: ReadonlySet<string>,
): Promise<boolean> {
  if (basename(keystore) === "owner.json") return true;
  if (owner === undefined) return false;
  // A keystore that does not state its address reveals it only to its password.
  for (const passwordFile of passwords) {
    const address = await keystoreAddress(keystore, passwordFile).catch(() => undefined);
    if (address !== undefined) return address === owner;
  }
  return false;
}

/** Returns the password file that has a keystore's name, or otherwise the first one that opens it. */
async function passwordOf(keystore: string, passwords: ReadonlySet<string>): Promise<string | undefined> {
  const ofSameName = passwordFileOf(keystore);
  if (passwords.has(ofSameName)) return ofSameName;
  for (const passwordFile of passwords) {
    const key = await loadPrivateKey({ keystore, passwordFile }, SILENT).catch(() => undefined);
    if (key !== undefined) return passwordFile;
  }
  return undefined;
}
