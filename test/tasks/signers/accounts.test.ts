import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { Wallet, id, parseEther, verifyMessage, verifyTypedData } from "ethers";
import type { Environment } from "../../../deploy/parameters/environment";
import { writeKeystore } from "../../../runtime/config/keystore";
import { accountsOf, type TaskSigner } from "../../../tasks/signers/accounts";
import type { Listening } from "../../support/endpoints/loopback";
import { startSignerStub } from "../../support/scenes/signerStub";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { errorMessageOf } from "../support";
import { temporaryFolder } from "../../support/temporaryFolder";

const CHAIN = 31_337n;
const live = (environment: Environment, chainId = CHAIN): Promise<readonly TaskSigner[]> =>
  accountsOf(hre, true, chainId, environment);

describe("accounts of tasks", () => {
  describe("behind a keystore", () => {
    const wallet = new Wallet(id("an owner"));
    let folder: string;
    let keystore: string;
    let password: string;
    before(async () => {
      folder = temporaryFolder("accounts-");
      keystore = join(folder, "keystore.json");
      password = join(folder, "password");
      await writeKeystore(keystore, wallet.privateKey, "secret", { light: true });
      await writeFile(password, "secret\n", { mode: 0o600 });
    });

    it("send with its key", async () => {
      const [signer, other] = await live({ KEYSTORE: keystore, KEYSTORE_PASSWORD_FILE: password });
      expect(other).to.equal(undefined);
      expect(signer?.address).to.equal(wallet.address);
      const [funder] = await ethers.getSigners();
      await funder?.sendTransaction({ to: wallet.address, value: parseEther("1") });
      const sent = await signer?.sendTransaction({ to: wallet.address, value: 1n });
      expect((await sent?.wait())?.from).to.equal(wallet.address);
    });

    it("are refused for another password, for none, and for what is no keystore", async () => {
      const wrong = join(folder, "wrong");
      await writeFile(wrong, "guess", { mode: 0o600 });
      for (const environment of [
        { KEYSTORE: keystore, KEYSTORE_PASSWORD_FILE: wrong },
        { KEYSTORE: keystore, KEYSTORE_PASSWORD_FILE: join(folder, "nothing") },
        { KEYSTORE: password, KEYSTORE_PASSWORD_FILE: password },
      ]) {
        expect(await errorMessageOf(live(environment))).to.match(/^KEYSTORE: /);
      }
    });
  });

  describe("behind a wallet's endpoint", () => {
    let endpoint: InProcessEndpoint;
    before(async () => {
      endpoint = await startInProcessEndpoint();
    });
    after(() => endpoint.stop());

    it("are the wallet's, which signs and sends", async () => {
      const offered = await live({ SIGNER_RPC: endpoint.url });
      const own = await ethers.getSigners();
      expect(offered.map(({ address }) => address)).to.deep.equal(own.map(({ address }) => address));
      const signer = offered[3] as TaskSigner;
      const to = new Wallet(id("a payee")).address;
      const sent = await signer.sendTransaction({ to, value: 5n });
      expect(await sent.wait()).to.include({ from: signer.address, status: 1 });
      expect(await ethers.provider.getBalance(to)).to.equal(5n);
      const types = { Order: [{ name: "price", type: "uint256" }] };
      const domain = { name: "Market", chainId: CHAIN };
      const signature = await signer.signTypedData(domain, types, { price: 7n });
      expect(verifyTypedData(domain, types, { price: 7n }, signature)).to.equal(signer.address);
      expect(verifyMessage("hello", await signer.signMessage("hello"))).to.equal(signer.address);
    });

    it("are asked for where the wallet shows none", async () => {
      const shy = await startInProcessEndpoint((method, result) => (method === "eth_accounts" ? [] : result));
      expect(await errorMessageOf(live({ SIGNER_RPC: shy.url }))).to.contain("shows no account");
      await shy.stop();
    });

    it("are refused on another chain, and where nothing answers", async () => {
      expect(await errorMessageOf(live({ SIGNER_RPC: endpoint.url }, 97n))).to.contain("is on chain 31337");
      const gone = await startInProcessEndpoint();
      await gone.stop();
      expect(await errorMessageOf(live({ SIGNER_RPC: gone.url }))).to.contain("did not respond");
    });
  });

  describe("behind a wallet that signs and does not send", () => {
    const wallet = new Wallet(id("an account in a signer"));
    const to = new Wallet(id("a payee of a signer")).address;
    let signer: Listening;
    afterEach(() => signer.stop());

    for (const dialect of ["clef", "web3signer"] as const) {
      it(`sign typed data, such as an order of the market: ${dialect}`, async () => {
        signer = await startSignerStub(wallet, dialect);
        const [account] = await live({ SIGNER_RPC: signer.url });
        const types = { Order: [{ name: "price", type: "uint256" }] };
        const domain = { name: "Market", chainId: CHAIN };
        const signature = (await account?.signTypedData(domain, types, { price: 7n })) ?? "";
        expect(verifyTypedData(domain, types, { price: 7n }, signature)).to.equal(wallet.address);
      });

      it(`refuse in the wallet's own words, in one line: ${dialect}`, async () => {
        signer = await startSignerStub(wallet, dialect, { rejection: "request denied" });
        const [account] = await live({ SIGNER_RPC: signer.url });
        const request = { to, value: 1n, gasLimit: 100_000n, data: `0x${"12".repeat(10_000)}` };
        expect(await errorMessageOf(account?.sendTransaction(request) ?? Promise.resolve())).to.equal(
          "The wallet rejected the request: request denied",
        );
      });

      it(`are sent by the network's own endpoint: ${dialect}`, async () => {
        signer = await startSignerStub(wallet, dialect);
        const [funder] = await ethers.getSigners();
        await funder?.sendTransaction({ to: wallet.address, value: parseEther("1") });
        const [account, other] = await live({ SIGNER_RPC: signer.url });
        expect(other).to.equal(undefined);
        expect(account?.address).to.equal(wallet.address);
        const before = await ethers.provider.getBalance(to);
        for (const value of [3n, 4n]) {
          const sent = await account?.sendTransaction({ to, value, data: "0x1234" });
          expect(await sent?.wait()).to.include({ from: wallet.address, status: 1 });
        }
        expect(await ethers.provider.getBalance(to)).to.equal(before + 7n);
      });
    }

    it("are refused where it signs another transaction than it was asked for", async () => {
      signer = await startSignerStub(wallet, "web3signer", { change: { to: wallet.address } });
      const [account] = await live({ SIGNER_RPC: signer.url });
      const before = await ethers.provider.getTransactionCount(wallet.address);
      expect(await errorMessageOf(account?.sendTransaction({ to, value: 1n }) ?? Promise.resolve())).to.contain(
        "a different transaction",
      );
      expect(await ethers.provider.getTransactionCount(wallet.address)).to.equal(before);
    });
  });

  it("come from one place: none and two are refused, empty ones are absent", async () => {
    expect(await errorMessageOf(live({ KEYSTORE: "", SIGNER_RPC: " " }))).to.contain("has no account");
    expect(await errorMessageOf(live({ DEPLOYER_KEY: id("a key"), KEYSTORE: "k" }))).to.contain(
      "KEYSTORE and DEPLOYER_KEY",
    );
  });

  it("are the node's on a local chain, whatever the environment names", async () => {
    const found = await accountsOf(hre, false, CHAIN, { KEYSTORE: "nothing" });
    expect(found.map(({ address }) => address)).to.deep.equal(
      (await ethers.getSigners()).map(({ address }) => address),
    );
  });
});
