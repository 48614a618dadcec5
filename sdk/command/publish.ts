import { join } from "node:path";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import { creationOf, withGameId } from "../../protocol/game/ownItems";
import { ContractClient } from "../chain/contractClient";
import { uploadFiles } from "../files/uploadFiles";
import { ASSET, RollupClient } from "../layer2/rollupClient";
import { apiOf } from "../site/siteL2";
import { checkRules, checkTables, readRules } from "./checkRules";
import { CommandError } from "./commandError";
import { packGame, type PackedGame } from "./packGame";
import { notePublished, publishedIn, waitFor, type Studio } from "./studio";

/** The values that the game should have in the registry. */
interface Rules {
  readonly code: string;
  readonly callGas: number;
  readonly rakeBps: number;
}

/**
 * Deploys and registers the game in `folder`, lists it on layer 2 and uploads its files, skipping steps that are already
 * done. Registered rules are immutable, so changed rules are published as a new game. Returns the game ID.
 */
export async function publish(studio: Studio, folder: string): Promise<number> {
  const { server, network, provider, wallet, registry, contracts, say } = studio;
  const game = await packGame(folder);
  const [rules, uri] = [await rulesOf(folder, game), `ipfs://${game.cid}`];
  let id = publishedIn(folder)[network.id];
  if (id === undefined || !(await isRegistered(studio, id, rules))) {
    id = Number(await registry.read("gameCount", [])) + 1;
    const deployed = await (await wallet.sendTransaction({ data: creationOf(withGameId(rules.code, id)) })).wait();
    if (!deployed?.contractAddress)
      throw new CommandError("The transaction that deploys the rules created no contract. Run the command again.");
    // Save the ID first, in case the registration succeeds but its response is lost.
    notePublished(folder, network, id);
    await registry.write(wallet, "registerGame", [deployed.contractAddress, rules.rakeBps, rules.callGas, uri, id]);
    say(`Registered the game with ID ${id}.`);
  } else if ((await registry.read("metadataOf", [id])) !== uri) {
    await registry.write(wallet, "setMetadata", [id, uri]);
    say(
      `Updated the manifest of game ${id}. Sites that listed the previous manifest will not offer wagers ` +
        "until they list the new one.",
    );
  }
  const [gameId, vault] = [BigInt(id), new ContractClient(contracts.RollupVault, ROLLUP_VAULT, provider)];
  if (!(await vault.read("isListed", [id, ASSET.BNB])))
    await new RollupClient({ rollup: network.rollup, vault: vault.address }, provider).listGame(
      wallet,
      gameId,
      ASSET.BNB,
    );
  await uploadFiles(server.origin, [...game.files.values()], { game: id }).catch((cause: Error) => {
    throw new CommandError(
      `Could not upload the game's files (${cause.message}): ${cause.cause}. Run the command again.`,
      { cause },
    );
  });
  say("Uploaded the game's files. Waiting for the game to appear on layer 2...");
  await waitFor("the game to appear on layer 2", async () =>
    (await apiOf(server).games()).some((each) => each.gameId === gameId),
  );
  if (network.filesOrigin === undefined)
    say("This site serves only its sample games. Ask its operator to set filesOrigin, so that players can open yours.");
  say(`Play it at ${server.origin}/play/${id}`);
  say(`To enable wagers, ask the site's operator to add this entry to files.listed: ${id}: ${game.cid}`);
  return id;
}

/** Reads the compiled rules. Throws CommandError unless they pass the check and can start every table size. */
async function rulesOf(folder: string, { source, manifest }: PackedGame): Promise<Rules> {
  const path = join(folder, source.contract);
  await checkRules(path);
  const { code, callGas } = readRules(path);
  if (callGas === undefined)
    throw new CommandError(`${path} has no callGas field. Set it to the gas limit for each call to the rules.`);
  await checkTables(path, manifest);
  return { code, callGas, rakeBps: source.rakeBps };
}

async function isRegistered(
  { registry, provider, wallet }: Studio,
  id: number,
  { code, callGas, rakeBps }: Rules,
): Promise<boolean> {
  if (id > Number(await registry.read("gameCount", []))) return false;
  const { rules, rakeBps: rake, callGas: gas, retired: isRetired, developer } = await registry.read("gameOf", [id]);
  if (
    (await provider.getCode(rules)) !== withGameId(code, id) ||
    `${[rake, gas, isRetired]}` !== `${[rakeBps, callGas, false]}`
  )
    return false;
  if (developer === wallet.address) return true;
  throw new CommandError(
    `Game ${id} belongs to ${developer}. Use that account's key, or delete published.json to publish it as ` +
      "a new game.",
  );
}
