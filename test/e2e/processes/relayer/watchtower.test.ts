import { expect } from "chai";
import { SigningKey, concat, id, type BaseContract, type HDNodeWallet, type JsonRpcProvider } from "ethers";
import { ethers } from "hardhat";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import {
  CHANNEL_BNB,
  channelDomain,
  channelId,
  stateDigest,
  type Channel,
  type ChannelState,
  type ChannelVenue,
} from "../../../../protocol/game/channel";
import { toJson } from "../../../../runtime/json";
import { freePort, startAnvil, type LocalNode } from "../../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../../devnet/relayerProcess";
import { deployed, mined } from "../../../../sdk/chain/mined";
import type { AccessManager, GameRegistry, StateChannels, TicTacToe } from "../../../../typechain-types";
import { given, struct } from "../../../support/contracts/stateChannels";
import { accountOf, providerAt } from "../../../support/localAccounts";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { LONG_WAIT, until } from "../../../support/until";

const DEPOSIT = 1_000n;
const CHALLENGE_SECONDS = 600n;
/** Time limit of a wait; generous, for a busy machine. */
const TIMEOUT_MS = 240_000;
const RELAYER_ACCOUNT = 5;

describe("Watchtower process", function () {
  this.timeout(4 * TIMEOUT_MS);
  let directory: string;
  let node: LocalNode;
  let provider: JsonRpcProvider;
  let channels: StateChannels;
  let registry: GameRegistry;
  let venue: ChannelVenue;
  let relayer: RelayerProcess;
  let alice: HDNodeWallet;
  let bob: HDNodeWallet;
  const keys = ["alice", "bob"].map((name) => new SigningKey(id(`session of ${name}`)));

  const deploy = async <T extends BaseContract>(name: string, ...args: readonly unknown[]): Promise<T> => {
    const factory = await ethers.getContractFactory(name);
    const contract = await factory.connect(alice).deploy(...args);
    return (await deployed(contract)) as unknown as T;
  };

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), "watchtower-"));
    node = await startAnvil({ chainId: 31337 });
    provider = providerAt(node.url);
    alice = accountOf(0).connect(provider);
    bob = accountOf(1).connect(provider);
    const manager = await deploy<AccessManager>("AccessManager", alice.address);
    registry = await deploy<GameRegistry>("GameRegistry", await manager.getAddress(), 7_000, 2_000, 1_000);
    const game = await deploy<TicTacToe>("TicTacToe");
    await mined(registry.registerGame(await game.getAddress(), 0, 1_000_000, "ipfs://tic-tac-toe", 0));
    channels = await deploy<StateChannels>("StateChannels", await registry.getAddress());
    venue = { chainId: 31_337n, channels: await channels.getAddress() };

    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const deployment = writeDeploymentFile(31_337, { StateChannels: venue.channels });
    const yaml = stringify({
      operator: "watchtower",
      roles: { watchtower: true },
      send: true,
      chains: [
        { name: "here", deployment, rpcUrls: [node.url], finality: "latest", pollMs: 100, maxGasPriceGwei: 100 },
      ],
      sender: { privateKey: accountOf(RELAYER_ACCOUNT).privateKey },
      store: { sqlite: "relayer.sqlite" },
      api: { host: "127.0.0.1", port },
    });
    relayer = await startRelayerProcess(yaml, { name: "watchtower", directory, url });
  });

  after(async () => {
    await relayer?.stop();
    provider?.destroy();
    await node?.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  async function fundedChannel(nonce: bigint): Promise<Channel> {
    const channel: Channel = {
      gameId: 1n,
      rules: (await registry.gameOf(1)).rules,
      callGas: 1_000_000n,
      token: CHANNEL_BNB,
      participants: [alice, bob].map(({ address }, index) => ({
        account: address,
        signer: ethers.computeAddress(keys[index]!),
        deposit: DEPOSIT,
      })),
      challengeSeconds: CHALLENGE_SECONDS,
      lifeSeconds: 100n * CHALLENGE_SECONDS,
      nonce,
    };
    for (const [index, account] of [alice, bob].entries()) {
      await mined(channels.connect(account).deposit(given(channel), index, { value: DEPOSIT }));
    }
    return channel;
  }

  /** A state signed by both players; Alice has won as much as the version says. */
  function signed(channel: Channel, version: bigint): { readonly state: ChannelState; readonly signatures: string[] } {
    const balances = [DEPOSIT + version, DEPOSIT - version];
    const state = { channelId: channelId(channel, venue), version, stake: 0n, balances, gameState: "0x" };
    const digest = stateDigest(state, channelDomain(venue));
    return { state, signatures: keys.map((key) => key.sign(digest).compactSerialized) };
  }

  async function post(channel: Channel, version: bigint): Promise<number> {
    const { state, signatures } = signed(channel, version);
    const { channelId: _, ...rest } = state;
    const body = JSON.stringify(toJson({ chainId: venue.chainId, channel, state: rest, signatures }));
    const headers = { "content-type": "application/json" };
    return (await fetch(`${relayer.url}/channels`, { method: "POST", headers, body })).status;
  }

  async function bobCheats(channel: Channel, version: bigint): Promise<void> {
    const { state, signatures } = signed(channel, version);
    const sent = await channels.connect(bob).challenge(given(channel), struct(state), concat(signatures));
    await mined(sent);
  }

  const disputedVersion = async (channel: Channel): Promise<bigint> =>
    (await channels.statusOf(channelId(channel, venue))).version;

  it("responds with the latest state if a channel is challenged with an old state while the player is offline", async () => {
    const channel = await fundedChannel(1n);
    expect(await post(channel, 4n)).to.equal(200);
    expect(await post(channel, 7n)).to.equal(200);
    expect(await post(channel, 5n)).to.equal(409);
    await bobCheats(channel, 4n);
    await until(
      "the watchtower responds with version 7",
      async () => (await disputedVersion(channel)) === 7n,
      LONG_WAIT,
    );
    const metrics = async (): Promise<string> => (await fetch(`${relayer.url}/metrics`)).text();
    await until(
      "the metrics count the response",
      async () => /relayer_challenge_responses_total\{chain="31337"\} 1/.test(await metrics()),
      LONG_WAIT,
    );
  });

  it("responds after a restart to a challenge made while it was down, so that the honest player is paid", async () => {
    const channel = await fundedChannel(2n);
    expect(await post(channel, 9n)).to.equal(200);
    await relayer.kill();
    await bobCheats(channel, 2n);
    expect(await disputedVersion(channel)).to.equal(2n);
    await relayer.start();
    await until(
      "the watchtower responds with version 9",
      async () => (await disputedVersion(channel)) === 9n,
      LONG_WAIT,
    );
    await node.rpc("evm_increaseTime", [Number(CHALLENGE_SECONDS) + 1]);
    const before = await provider.getBalance(alice.address);
    const { state } = signed(channel, 9n);
    await mined(channels.connect(bob).conclude(given(channel), struct(state)));
    expect((await provider.getBalance(alice.address)) - before).to.equal(DEPOSIT + 9n);
  });
});
