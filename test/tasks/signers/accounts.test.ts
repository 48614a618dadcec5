import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { Wallet, id, parseEther, verifyMessage, verifyTypedData } from "ethers";
import type { Environment } from "../../../deploy/parameters/environment";
import { writeKeystore } from "../../../runtime/config/keystore";
import { sendAndConfirm } from "../../../sdk/chain/sendAndConfirm";
import { mined } from "../../../sdk/chain/mined";
import { accountsOf, type TaskSigner } from "../../../tasks/signers/accounts";
import type { Listening } from "../../support/endpoints/loopback";
import { startSignerStub } from "../../support/scenes/signerStub";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { errorMessageOf } from "../support";
import { temporaryFolder } from "../../support/temporaryFolder";

const CHAIN = 31_337n;
const live = (environment: Environment, chainId = CHAIN): Promise<readonly TaskSigner[]> =>
  accountsOf(hre, true, chainId, environment);

describe("accountsOf (signers for Hardhat tasks)", () => {
  describe("with KEYSTORE", () => {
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

    it("returns one signer that sends with the keystore's key", async () => {
      const [signer, other] = await live({ KEYSTORE: keystore, KEYSTORE_PASSWORD_FILE: password });
      expect(other).to.equal(undefined);
      expect(signer?.address).to.equal(wallet.address);
      const [funder] = await ethers.getSigners();
      await funder?.sendTransaction({ to: wallet.address, value: parseEther("1") });
      const sent = await signer!.sendTransaction({ to: wallet.address, value: 1n });
      expect((await mined(sent)).from).to.equal(wallet.address);
    });

    it("rejects a wrong password, a missing password file and a file that is not a keystore", async () => {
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

  describe("with a SIGNER_RPC wallet that signs and sends", () => {
    let endpoint: InProcessEndpoint;
    before(async () => {
      endpoint = await startInProcessEndpoint();
    });
    after(() => endpoint.stop());

    it("returns the wallet's accounts, which can send transactions and sign messages and typed data", async () => {
      const offered = await live({ SIGNER_RPC: endpoint.url });
      const own = await ethers.getSigners();
      expect(offered.map(({ address }) => address)).to.deep.equal(own.map(({ address }) => address));
      const signer = offered[3] as TaskSigner;
      const to = new Wallet(id("a payee")).address;
      const receipt = await sendAndConfirm(signer, { to, value: 5n });
      expect(receipt).to.include({ from: signer.address, status: 1 });
      expect(await ethers.provider.getBalance(to)).to.equal(5n);
      const types = { Order: [{ name: "price", type: "uint256" }] };
      const domain = { name: "Market", chainId: CHAIN };
      const signature = await signer.signTypedData(domain, types, { price: 7n });
      expect(verifyTypedData(domain, types, { price: 7n }, signature)).to.equal(signer.address);
      expect(verifyMessage("hello", await signer.signMessage("hello"))).to.equal(signer.address);
    });

    it("throws if the wallet exposes no account", async () => {
      const shy = await startInProcessEndpoint((method, result) => (method === "eth_accounts" ? [] : result));
      expect(await errorMessageOf(live({ SIGNER_RPC: shy.url }))).to.contain("shows no account");
      await shy.stop();
    });

    it("throws if the wallet is on another chain or does not respond", async () => {
      expect(await errorMessageOf(live({ SIGNER_RPC: endpoint.url }, 97n))).to.contain("is on chain 31337");
      const gone = await startInProcessEndpoint();
      await gone.stop();
      expect(await errorMessageOf(live({ SIGNER_RPC: gone.url }))).to.contain("did not respond");
    });
  });

  describe("with a SIGNER_RPC wallet that only signs", () => {
    const wallet = new Wallet(id("an account in a signer"));
    const to = new Wallet(id("a payee of a signer")).address;
    let signer: Listening;
    afterEach(() => signer.stop());

    for (const dialect of ["clef", "web3signer"] as const) {
      it(`signs EIP-712 typed data with ${dialect}`, async () => {
        signer = await startSignerStub(wallet, dialect);
        const [account] = await live({ SIGNER_RPC: signer.url });
        const types = { Order: [{ name: "price", type: "uint256" }] };
        const domain = { name: "Market", chainId: CHAIN };
        const signature = (await account?.signTypedData(domain, types, { price: 7n })) ?? "";
        expect(verifyTypedData(domain, types, { price: 7n }, signature)).to.equal(wallet.address);
      });

      it(`reports a rejection by ${dialect} in one line, with the wallet's own message`, async () => {
        signer = await startSignerStub(wallet, dialect, { rejection: "request denied" });
        const [account] = await live({ SIGNER_RPC: signer.url });
        const request = { to, value: 1n, gasLimit: 100_000n, data: `0x${"12".repeat(10_000)}` };
        expect(await errorMessageOf(sendAndConfirm(account!, request))).to.equal(
          "The wallet rejected the request: request denied",
        );
      });

      it(`broadcasts transactions signed by ${dialect} through the network's RPC endpoint`, async () => {
        signer = await startSignerStub(wallet, dialect);
        const [funder] = await ethers.getSigners();
        await funder?.sendTransaction({ to: wallet.address, value: parseEther("1") });
        const [account, other] = await live({ SIGNER_RPC: signer.url });
        expect(other).to.equal(undefined);
        expect(account?.address).to.equal(wallet.address);
        const before = await ethers.provider.getBalance(to);
        for (const value of [3n, 4n]) {
          const receipt = await sendAndConfirm(account!, { to, value, data: "0x1234" });
          expect(receipt).to.include({ from: wallet.address, status: 1 });
        }
        expect(await ethers.provider.getBalance(to)).to.equal(before + 7n);
      });
    }

    it("throws and sends nothing if the wallet signs a different transaction than the one requested", async () => {
      signer = await startSignerStub(wallet, "web3signer", { change: { to: wallet.address } });
      const [account] = await live({ SIGNER_RPC: signer.url });
      const before = await ethers.provider.getTransactionCount(wallet.address);
      expect(await errorMessageOf(sendAndConfirm(account!, { to, value: 1n }))).to.contain("a different transaction");
      expect(await ethers.provider.getTransactionCount(wallet.address)).to.equal(before);
    });
  });

  it("requires exactly one key source, and treats empty environment variables as unset", async () => {
    expect(await errorMessageOf(live({ KEYSTORE: "", SIGNER_RPC: " " }))).to.contain("has no account");
    expect(await errorMessageOf(live({ DEPLOYER_KEY: id("a key"), KEYSTORE: "k" }))).to.contain(
      "KEYSTORE and DEPLOYER_KEY",
    );
  });

  it("uses the node's accounts on a local chain, and ignores KEYSTORE", async () => {
    const found = await accountsOf(hre, false, CHAIN, { KEYSTORE: "nothing" });
    expect(found.map(({ address }) => address)).to.deep.equal(
      (await ethers.getSigners()).map(({ address }) => address),
    );
  });
});
