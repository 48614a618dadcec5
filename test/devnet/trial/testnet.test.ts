import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "chai";
import { Transaction, Wallet, parseEther, parseUnits, toQuantity } from "ethers";
import { ethers } from "hardhat";
import { BalancedProvider } from "../../../deploy/transactions/balancedEndpoint";
import { sendStep } from "../../../deploy/transactions/transactions";
import { trialPaths } from "../../../deploy/trial/trialNetwork";
import { endTrial } from "../../../devnet/trial/endTrial";
import { connectTestnet } from "../../../devnet/trial/testnet";
import { writeKeystore } from "../../../runtime/config/keystore";
import { startUnreliableEndpoint, type UnreliableEndpoint } from "../../support/endpoints/unreliableEndpoint";
import { rejection } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("A trial's connection to the testnet", () => {
  const { signal } = new AbortController();
  let endpoint: UnreliableEndpoint;
  before(async () => {
    endpoint = await startUnreliableEndpoint();
  });
  beforeEach(() => endpoint.reset());
  after(() => endpoint.stop());

  it("uses a new nonce for each step, even if a lagging node reports the pending ones", async () => {
    const wallet = (await endpoint.newWallet()).connect(new BalancedProvider(endpoint.provider, 0));
    const to = Wallet.createRandom().address;
    endpoint.inject("eth_getTransactionCount", async (pass, [, tag]) => (tag === "pending" ? "0x0" : pass()), Infinity);
    for (const value of [1n, 2n]) await sendStep(wallet, "Funding", { to, value }, { pollMs: 0 });
    expect(await ethers.provider.getBalance(to)).to.equal(3n);
  });

  it("signs for the testnet even if the endpoint reports another chain after the check", async () => {
    // A transaction for chain 0 has no replay protection.
    for (const later of [56, 0]) {
      endpoint.reset();
      endpoint.inject("eth_chainId", async () => toQuantity(97));
      endpoint.inject("eth_chainId", async () => toQuantity(later), Infinity);
      const wallet = Wallet.createRandom(await connectTestnet([endpoint.url], signal));
      const request = { to: wallet.address, gasLimit: 21_000n, gasPrice: 1n };
      const raw = await wallet.signTransaction(await wallet.populateTransaction(request));
      expect(Transaction.from(raw).chainId).to.equal(97n);
    }
  });

  it("rejects a URL that is not an HTTP URL without repeating it, because it may contain an API key", async () => {
    for (const urls of [["rpc.example/secret"], [endpoint.url, "wss://rpc.example/secret"]]) {
      const { message } = await rejection(connectTestnet(urls, signal));
      expect(message).to.contain("BSC_TESTNET_RPC").and.contain("HTTP").and.not.contain("secret");
    }
  });

  it("does not end the trial at a gas price above the maximum, which could burn its funds", async () => {
    const paths = trialPaths({ TRIAL_ROOT: temporaryFolder("trial-") });
    for (const file of [paths.keystore, paths.deployment]) mkdirSync(dirname(file), { recursive: true });
    writeFileSync(paths.deployment, JSON.stringify({ contracts: {} }));
    writeFileSync(paths.passwordFile, "password", { mode: 0o600 });
    const key = await writeKeystore(paths.keystore, Wallet.createRandom().privateKey, "password", { light: true });
    await setBalance(key, parseEther("0.02"));
    endpoint.inject("eth_chainId", async () => "0x61", Infinity);
    endpoint.inject("eth_gasPrice", async () => toQuantity(parseUnits("1000", "gwei")), Infinity);

    const options = {
      paths,
      urls: [endpoint.url],
      to: Wallet.createRandom().address,
      maxGasPrice: 200_000_000n,
      nonces: [],
    };
    expect((await rejection(endTrial(options, signal))).message).to.contain("--max-gas-price");
    expect(endpoint.methods).not.to.contain("eth_sendRawTransaction");
    expect(existsSync(paths.deployment)).to.equal(true);
  });
});
