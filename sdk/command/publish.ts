import { join } from "node:path";
import { getCreateAddress } from "ethers";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { equipmentId } from "../../protocol/game/assetId";
import { MAX_ITEMS } from "../../protocol/game/manifest";
import { creationOf, withGameId } from "../../protocol/game/ownItems";
import { isSinglePlayer } from "../../protocol/api/hostedGames";
import { MAX_VERSIONS, gameUri } from "../../protocol/game/versions";
import { ContractClient } from "../chain/contractClient";
import type { SdkError } from "../errors";
import { uploadFiles } from "../files/uploadFiles";
import { ASSET, RollupClient } from "../layer2/rollupClient";
import { apiOf } from "../site/siteL2";
import { checkRules, readRules } from "./checkRules";
import { CommandError } from "./commandError";
import { GAME_FILE } from "./gameFile";
import { packGame, type PackedGame } from "./packGame";
import { publishedVersions, requireDeveloper, requireIndexed, saveVersions, versionsAt } from "./published";
import { waitFor, type Studio } from "./studio";
import { announceWait } from "../announceWait";

/** The number of the account's latest transactions among which rules that it has already deployed are searched for. */
const SEARCHED_NONCES = 8;
/** After it has deployed rules, a release that fails sends at most one more transaction. */
const RELEASE_NONCES = 2;

/** The values that the game should have in the registry. */
interface Rules {
  readonly code: string;
  readonly callGas: number;
  readonly rakeBps: number;
}

/** The parts of a game that its registration depends on. */
interface Release extends Rules, Pick<PackedGame, "cid"> {
  readonly manifest: { readonly items: readonly { readonly number: number }[] };
}

type Registrar = Pick<Studio, "server" | "wallet" | "registry" | "assets" | "say"> & {
  readonly network: Pick<Studio["network"], "id">;
};

/** Asks the developer a question, and resolves to true if they agree. */
export type Confirm = (question: string) => Promise<boolean>;

/**
 * Deploys and registers the game in `folder`, lists it on layer 2 and uploads its files, skipping steps that are already
 * done. Registered rules are immutable, so changed rules are registered as a new version if `confirm` agrees. Returns the
 * ID of the published version.
 */
export async function publish(studio: Studio, folder: string, confirm: Confirm = async () => false): Promise<number> {
  const { server, network, provider, wallet, contracts, say } = studio;
  const game = await packGame(folder);
  const { id, firstId } = await register(studio, folder, { ...game, ...(await rulesOf(folder, game)) }, confirm);
  const gameId = BigInt(id);
  const vault = new ContractClient(contracts.RollupVault, ROLLUP_VAULT, provider);
  const usesLayer2 = !isSinglePlayer(game.manifest);
  if (usesLayer2 && !(await vault.read("isListed", [id, ASSET.BNB]))) {
    await new RollupClient({ rollup: network.rollup, vault: vault.address }, provider).listGame(
      wallet,
      gameId,
      ASSET.BNB,
    );
  }
  const upload = uploadFiles(server.origin, [...game.files.values()], { game: id });
  await announceWait("the site to accept the game's files", upload, say).catch((cause: Error) => {
    throw new CommandError(
      `Could not upload the game's files (${cause.message}): ${cause.cause}. Run the command again.`,
      { cause },
    );
  });
  say("Uploaded the game's files.");
  if (usesLayer2) {
    const isListed = async () => (await apiOf(server).games()).some((each) => each.gameId === gameId);
    await waitFor("the game to appear on layer 2", isListed, say);
  }
  if (id !== firstId) {
    const isIndexed = async () => (await versionsAt(server, id))[0] === firstId;
    await waitFor("the site to index the new version", isIndexed, say);
    say(`If the site lists an earlier version, the link leads there until it lists ${server.origin}/play/${id}.`);
  }
  if (network.filesOrigin === undefined) {
    say("This site serves only its sample games. Ask its operator to set filesOrigin, so that players can open yours.");
  }
  say(`Play it at ${server.origin}/play/${firstId}`);
  const benefit = game.manifest.live ? "enable online matches" : "enable wagers";
  const goal = usesLayer2 ? benefit : "appear on the home page";
  say(`To ${goal}, ask the site's operator to add this entry to files.listed: ${id}: ${game.cid}`);
  return id;
}

/** Reads the compiled rules. Throws CommandError unless they pass the check and can start every table size. */
async function rulesOf(folder: string, { source, manifest }: PackedGame): Promise<Rules> {
  const path = join(folder, source.contract);
  await checkRules(path, manifest);
  const { code, callGas } = readRules(path);
  if (callGas === undefined) {
    throw new CommandError(`${path} has no callGas field. Set it to the gas limit for each call to the rules.`);
  }
  return { code, callGas, rakeBps: source.rakeBps };
}

/** Brings the registry up to date with a game, and returns the IDs of its current version and its first version. */
export async function register(studio: Registrar, folder: string, game: Release, confirm: Confirm) {
  const { wallet, registry, say } = studio;
  const saved = await publishedVersions(studio, folder);
  const versions = (await hasLostId(studio, saved, game.code)) ? [] : saved;
  const firstId = versions[0];
  const lastId = versions.at(-1);
  if (firstId !== undefined && lastId !== undefined) {
    await requireDeveloper(studio, firstId);
    await requireItemsKept(studio, firstId, game);
    if (await isRegistered(studio, lastId, { ...game, code: withGameId(game.code, firstId) })) {
      await updateManifest(studio, lastId, gameUri(game.cid, lastId === firstId ? undefined : firstId));
      return { id: lastId, firstId };
    }
    if ((await requireIndexed(studio.server, firstId)).length >= MAX_VERSIONS) {
      throw new CommandError(
        `A game can have ${MAX_VERSIONS} versions. Delete published.json to publish a separate game.`,
      );
    }
    say(
      `The rules, callGas or rakeBps differ from those of game ${lastId}, or it is retired. A new version keeps the ` +
        "game's link, items, shop and ratings. Quests belong to one version, so run `npx cos-gamenet items` " +
        "afterwards to create them for the new one.",
    );
    if (!(await confirm(`Register version ${versions.length + 1} permanently?`))) {
      throw new CommandError("Nothing was published. To register a new version without being asked, add --yes.");
    }
  }
  const id = Number(await registry.read("gameCount", [])) + 1;
  const rules = await deployRules(studio, withGameId(game.code, firstId ?? id));
  await saveVersions(studio, folder, [...versions, id]);
  await registry
    .write(wallet, "registerGame", [rules, game.rakeBps, game.callGas, gameUri(game.cid, firstId), id])
    .catch(async (error: SdkError) => {
      // Forget the ID unless the transaction may still succeed, because another game will take it.
      if (!(await wallet.sender()).hasStepInFlight) await saveVersions(studio, folder, versions);
      throw error;
    });
  say(`Registered version ${versions.length + 1} of the game with ID ${id}.`);
  return { id, firstId: firstId ?? id };
}

/** Returns the address of rules with this code. They are deployed unless the account has recently done so. */
async function deployRules(studio: Registrar, code: string): Promise<string> {
  const found = await findRules(studio, code, SEARCHED_NONCES);
  if (found !== undefined) return found;
  const { contractAddress } = await studio.wallet.sendCall("Deploy the rules", { to: null, data: creationOf(code) });
  if (contractAddress === null) {
    throw new CommandError("The transaction that deploys the rules created no contract. Run the command again.");
  }
  return contractAddress;
}

/** Returns the address of a contract with this code that one of the account's last `count` transactions has created. */
async function findRules({ wallet }: Registrar, code: string, count: number): Promise<string | undefined> {
  const next = await wallet.getNonce();
  for (let nonce = next - 1; nonce >= Math.max(0, next - count); nonce--) {
    const address = getCreateAddress({ from: wallet.address, nonce });
    if ((await wallet.provider.getCode(address)) === code) return address;
  }
  return undefined;
}

/** Returns true if a first release was interrupted after it had saved its ID, and another game has taken that ID. */
async function hasLostId(studio: Registrar, [id, ...later]: readonly number[], code: string): Promise<boolean> {
  if (id === undefined || later.length > 0) return false;
  const { developer, rules } = await studio.registry.read("gameOf", [id]);
  if (developer === studio.wallet.address) return false;
  const deployed = await findRules(studio, withGameId(code, id), RELEASE_NONCES);
  return deployed !== undefined && deployed !== rules;
}

/** Throws if an item of the shop is missing from the manifest, because its owners could no longer use or sell it. */
async function requireItemsKept({ assets }: Registrar, firstId: number, { manifest }: Release): Promise<void> {
  for (let number = Math.min(MAX_ITEMS, Number(await assets.read("itemCount", [firstId]))); number > 0; number--) {
    if (manifest.items.some((item) => item.number === number)) continue;
    // Items of other kinds, which only the Hardhat tasks define, have other IDs and are never in a manifest.
    const item = await assets.read("itemOf", [equipmentId(firstId, number)]).catch((error: SdkError) => {
      if (error.code !== "CHAIN_REVERTED") throw error;
    });
    if (item !== undefined) {
      throw new CommandError(`Item ${number} is in the shop, so ${GAME_FILE} must keep listing it.`);
    }
  }
}

async function updateManifest({ registry, wallet, say }: Registrar, id: number, uri: string): Promise<void> {
  if ((await registry.read("metadataOf", [id])) === uri) return;
  await registry.write(wallet, "setMetadata", [id, uri]);
  say(
    `Updated the manifest of game ${id}. Sites that listed the previous manifest will not offer wagers ` +
      "until they list the new one.",
  );
}

async function isRegistered({ registry }: Registrar, id: number, wanted: Rules): Promise<boolean> {
  const { rules, rakeBps, callGas, retired } = await registry.read("gameOf", [id]);
  if (retired || Number(rakeBps) !== wanted.rakeBps || Number(callGas) !== wanted.callGas) return false;
  return (await registry.provider.getCode(rules)) === wanted.code;
}
