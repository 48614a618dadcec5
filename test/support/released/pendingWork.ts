import { expect } from "chai";
import { toUtf8String } from "ethers";
import { ACCOUNTS } from "../../../devnet/network";
import { QSC } from "../../../protocol/abi/qsc";
import type { WholeMessage } from "../../../protocol/api/indexerApi";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { networkOf, serverAt } from "../../../sdk/command/studio";
import { fetchFile } from "../../../sdk/files/fetchFile";
import { decryptFile, fileKeyOf } from "../../../sdk/files/privateFile";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { relayInfo } from "../../../sdk/nostr/relayInfo";
import { ask } from "../../../sdk/site/server";
import { venueOf } from "../../../sdk/site/siteL2";
import { FIRST_RELAYER, PLAYERS } from "../../../tools/fixture/fixtureFormat";
import { findPlayers, fundsOf, play } from "../../../tools/fixture/players";
import { runProgram } from "../../../tools/fixture/programs";
import { namedWallet } from "../namedWallet";
import { openChat } from "../scenes/chatScene";
import type { ReleasedNetwork } from "./releasedNetwork";

/** Returns a value without the fields that the recorded one lacks. */
function recordedPartOf(value: unknown, recorded: unknown): unknown {
  if (typeof value !== "object" || value === null || typeof recorded !== "object" || recorded === null) return value;
  const fields = new Map<string, unknown>(Object.entries(recorded));
  if (Array.isArray(value)) return value.map((item, at) => recordedPartOf(item, fields.get(`${at}`)));
  const known = Object.entries(value).filter(([name]) => fields.has(name));
  return Object.fromEntries(known.map(([name, inner]) => [name, recordedPartOf(inner, fields.get(name))]));
}

async function expectAnswers({ fixture, front }: ReleasedNetwork): Promise<void> {
  for (const [path, recorded] of Object.entries(fixture.answers)) {
    const answer = await ask<unknown>(serverAt(front.url), path);
    // 3.0.0 stored the key that signs ID tokens unencrypted, so the upgrade replaces it.
    if (path === "/identity/jwks" && fixture.version === "3.0.0") {
      expect(answer).to.have.nested.property("keys[0].n").that.is.a("string");
      expect(JSON.stringify(recorded)).not.to.contain((answer as { keys: { n: string }[] }).keys[0]?.n);
    } else expect(recordedPartOf(answer, recorded), path).to.deep.equal(recorded);
  }
}

async function readContent({ fixture, front }: ReleasedNetwork): Promise<void> {
  const { file, message, keyServer } = fixture.content;
  const bytes = await fetchFile({ origins: [front.url] }, file);
  const opened = await decryptFile(await fileKeyOf(namedWallet(PLAYERS[0]).privateKey, bytes), bytes);
  expect(opened?.name).to.equal(file.name);
  expect(toUtf8String(opened?.content ?? "0x")).to.equal(file.text);

  const reader = await openChat(front.url, namedWallet(PLAYERS[1]).privateKey, await networkOf(serverAt(front.url)));
  await reader.until("the chat shows a message", () => reader.texts().length > 0).finally(reader.close);
  expect(reader.texts()).to.deep.equal([message]);
  expect(await relayInfo(front.url)).to.include({ keyServer });
}

async function finishGame(network: ReleasedNetwork): Promise<void> {
  const { game } = network.fixture;
  const api = new SequencerApi(network.front.url, fetch);
  const players = await findPlayers(api, venueOf(await networkOf(serverAt(network.front.url))));
  const session = await network.until("the sequencer shows the game", () => api.session(game.session));
  await play(players, session, game.rest);
  const payout = await players[0].account.settle(session);
  expect((await Promise.all(players.map(fundsOf))).map(String)).to.deep.equal(game.balances);
  for (const hash of [...game.unposted, payout.hash]) {
    const isCertified = async (): Promise<boolean> =>
      /^(certified|final)$/.test((await api.receipt(hash))?.status ?? "");
    await network.until(`transaction ${hash} is posted and certified`, isCertified);
  }
}

async function claimWithdrawal(network: ReleasedNetwork): Promise<void> {
  const { leaf, receiver, amount } = network.fixture.withdrawal;
  const { provider, account } = network.chains.home;
  const { rollup, onchain } = await networkOf(serverAt(network.front.url));
  const api = new SequencerApi(network.front.url, fetch);
  const proof = await network.until("the sequencer proves the withdrawal", () => api.proof(leaf, "final"));
  const client = new RollupClient({ rollup, vault: onchain?.contracts.RollupVault ?? "" }, provider);
  await client.claimExit(account(ACCOUNTS.alice), proof);
  expect(await provider.getBalance(receiver)).to.equal(BigInt(amount));
}

async function expectDeliveries(network: ReleasedNetwork): Promise<void> {
  for (const { id, to, token, receiver, balance } of network.fixture.transfers) {
    const isAcknowledged = async (): Promise<boolean> => {
      const message = await ask<WholeMessage>(serverAt(network.front.url), `/api/messages/${id}`).catch(
        () => undefined,
      );
      return Boolean(message?.delivered && message.acknowledged);
    };
    await network.until(`the indexer shows message ${id} as delivered and acknowledged`, isAcknowledged);
    const contract = new ContractClient(token, QSC, network.chains[to].provider);
    expect(await contract.read("balanceOf", [receiver])).to.equal(BigInt(balance));
    // The acknowledgment needed this relayer's signature, so it has recorded the result.
    expect(await runProgram(network.directory, FIRST_RELAYER, ["inspect", id])).to.match(/^status +executed$/m);
  }
}

/** Declares the tests that a fixture's network must pass from any copy of its data. */
export function itContinues(network: ReleasedNetwork): void {
  it("gives the release's answers, and then finishes its game with the right payout and has the unposted moves certified", async () => {
    await expectAnswers(network);
    await finishGame(network);
  });

  it("delivers the pending messages, which the indexer and the relayer then show", () => expectDeliveries(network));

  it("pays the withdrawal that was not claimed", () => claimWithdrawal(network));

  it("serves the private file and the chat message, and keeps the key of its locked files", () => readContent(network));
}
