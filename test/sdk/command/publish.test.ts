import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { BrowserProvider, MaxUint256, id, parseEther } from "ethers";
import { ethers, network } from "hardhat";
import { GAME_ASSETS } from "../../../protocol/abi/gameAssets";
import { GAME_REGISTRY } from "../../../protocol/abi/gameRegistry";
import { KIND } from "../../../protocol/game/assetId";
import { creationOf, withGameId } from "../../../protocol/game/ownItems";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { gameUri } from "../../../protocol/game/versions";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { CommandError } from "../../../sdk/command/commandError";
import { register } from "../../../sdk/command/publish";
import { publishedVersions, saveVersions } from "../../../sdk/command/published";
import { StudioWallet } from "../../../sdk/command/studioWallet";
import { SdkError } from "../../../sdk/errors";
import { temporaryFolder } from "../../support/temporaryFolder";
import { deployed } from "../../tasks/support";
import { errorOf } from "../../support/expectError";

const GAME = {
  code: SAMPLE_RULES.Heist,
  callGas: 40_000,
  rakeBps: 0,
  cid: "one",
  manifest: { items: [{ number: 1 }] },
};
const CHANGED = { ...GAME, callGas: 50_000 };
const yes = async () => true;
const no = async () => false;

async function expectRejection(attempt: Promise<unknown>): Promise<void> {
  expect(await attempt.catch((error: unknown) => error)).to.be.instanceOf(CommandError);
}

/** Registers the first version of a game from a new folder. */
async function published() {
  const { games } = (await loadFixture(deployed)).deployment;
  const provider = new BrowserProvider(network.provider, undefined, { cacheTimeout: -1 });
  /** The versions that the site's indexer reports. */
  const indexed: number[] = [];
  const server = { origin: "", fetcher: async () => Response.json([{ all: indexed }]) };
  const registry = new ContractClient(`${games?.registry.target}`, GAME_REGISTRY, provider);
  const assets = new ContractClient(`${games?.assets.target}`, GAME_ASSETS, provider);
  const studioOf = async (name: string) => {
    const wallet = new StudioWallet(id(name), provider, { limitWei: MaxUint256, say: () => undefined });
    await setBalance(wallet.address, parseEther("10"));
    return { server, wallet, registry, assets, network: { id: "test" }, say: () => undefined };
  };
  const studio = await studioOf("studio");
  const thief = await studioOf("thief");
  const folder = temporaryFolder("game-");
  const { firstId } = await register(studio, folder, GAME, no);
  indexed.push(firstId);
  return { studio, thief, folder, registry, firstId, indexed };
}

describe("cos-gamenet publish", () => {
  it("registers changed rules as a new version only after confirmation, only once, and linked to the first version", async () => {
    const { studio, folder, registry, firstId } = await published();
    const nonce = await studio.wallet.getNonce();
    for (const changed of [CHANGED, { ...GAME, rakeBps: 1 }, { ...GAME, code: SAMPLE_RULES.TicTacToe }]) {
      await expectRejection(register(studio, folder, changed, no));
    }
    expect(await studio.wallet.getNonce()).to.equal(nonce);
    const second = { id: firstId + 1, firstId };
    expect(await register(studio, folder, CHANGED, yes)).to.deep.equal(second);
    expect(await register(studio, folder, { ...CHANGED, cid: "two" }, no)).to.deep.equal(second);
    expect(await registry.read("metadataOf", [second.id])).to.equal(gameUri("two", firstId));
    const { rules } = await registry.read("gameOf", [second.id]);
    expect(await ethers.provider.getCode(rules)).to.equal(withGameId(GAME.code, firstId));
    expect(await register(studio, folder, GAME, yes)).to.deep.equal({ id: firstId + 2, firstId });
  });

  it("rejects a new version from another developer before sending any transaction", async () => {
    const { thief, folder } = await published();
    await expectRejection(register(thief, folder, CHANGED, yes));
    expect(await thief.wallet.getNonce()).to.equal(0);
  });

  it("registers a new version again after a failed attempt, even if another developer's game has taken the ID that it expected", async () => {
    const { studio, thief, folder, registry, firstId } = await published();
    await saveVersions(studio, folder, [firstId, firstId + 1]);
    expect(await publishedVersions(studio, folder)).to.deep.equal([firstId]);
    const { rules } = await registry.read("gameOf", [firstId]);
    await registry.write(thief.wallet, "registerGame", [rules, 0, CHANGED.callGas, gameUri("one", firstId), 0]);
    await register(studio, folder, CHANGED, yes);
    expect(await publishedVersions(studio, folder)).to.deep.equal([firstId, firstId + 2]);
  });

  it("does not register a version twice if published.json is outdated, and refuses a new version until the site has indexed the game", async () => {
    const { studio, folder, firstId, indexed } = await published();
    const second = await register(studio, folder, CHANGED, yes);
    indexed.push(second.id);
    await saveVersions(studio, folder, [firstId]);
    expect(await register(studio, folder, CHANGED, yes)).to.deep.equal(second);
    indexed.length = 0;
    await expectRejection(register(studio, folder, { ...GAME, rakeBps: 1 }, yes));
  });

  it("does not list a game as published if its registration reverted and another game then took the expected ID", async () => {
    const { studio } = await published();
    const folder = temporaryFolder("game-");
    await register(studio, folder, { ...GAME, rakeBps: 10_000 }, no).catch(() => undefined);
    await register(studio, temporaryFolder("other-"), GAME, no);
    expect(await publishedVersions(studio, folder)).to.deep.equal([]);
  });

  it("registers a game under a new ID if another developer has taken the one that an interrupted release saved", async () => {
    const { studio, thief, firstId } = await published();
    const folder = temporaryFolder("game-");
    await studio.wallet.sendCall("Deploy", { to: null, data: creationOf(withGameId(GAME.code, firstId + 1)) });
    await saveVersions(studio, folder, [firstId + 1]);
    await register(thief, temporaryFolder("other-"), GAME, no);
    expect(await register(studio, folder, GAME, no)).to.deep.equal({ id: firstId + 2, firstId: firstId + 2 });
  });

  it("registers nothing if published.json is malformed or states a newer version, and leaves it unchanged", async () => {
    const { studio, folder, firstId } = await published();
    const path = join(folder, "published.json");
    for (const [text, error] of [
      ["", CommandError],
      ["[]", CommandError],
      ["null", CommandError],
      [`{ "test": [${firstId}], "test": [] }`, CommandError],
      [JSON.stringify({ test: firstId }), CommandError],
      [JSON.stringify({ version: 2, networks: { test: [firstId] } }), SdkError],
    ] as const) {
      writeFileSync(path, text);
      await errorOf<Error>(register(studio, folder, GAME, no), error);
      expect(readFileSync(path, "utf8")).to.equal(text);
    }
    expect(await studio.registry.read("gameCount", [])).to.equal(BigInt(firstId));
  });

  it("reads published.json in UTF-16, and keeps its entries when it saves", async () => {
    const { studio, folder, firstId } = await published();
    const path = join(folder, "published.json");
    const entries = { other: [7], test: [firstId] };
    writeFileSync(path, `\ufeff${JSON.stringify(entries)}\r\n`, "utf16le");
    expect(await publishedVersions(studio, folder)).to.deep.equal([firstId]);
    await saveVersions(studio, folder, [firstId]);
    expect(JSON.parse(readFileSync(path, "utf8"))).to.deep.equal(entries);
  });

  it("keeps the entries of other networks in published.json, whatever their form", async () => {
    const { studio, folder, firstId } = await published();
    const path = join(folder, "published.json");
    writeFileSync(path, JSON.stringify({ other: 7 }));
    await saveVersions(studio, folder, [firstId]);
    expect(JSON.parse(readFileSync(path, "utf8"))).to.deep.equal({ other: 7, test: [firstId] });
  });

  it("rejects a manifest that omits an equipment item already defined on chain, but allows omitting other kinds of items", async () => {
    const { studio, folder, firstId } = await published();
    const terms = {
      unique: false,
      bound: false,
      cap: 1,
      royaltyReceiver: studio.wallet.address,
      royaltyBps: 0,
      uri: "",
    };
    for (const kind of [KIND.equipment, KIND.item]) {
      await studio.assets.write(studio.wallet, "defineItem", [firstId, { ...terms, kind }]);
    }
    for (const game of [GAME, CHANGED]) {
      await expectRejection(register(studio, folder, { ...game, manifest: { items: [] } }, yes));
    }
    await register(studio, folder, CHANGED, yes);
  });
});
