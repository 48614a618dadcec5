import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { mine, setCode, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import {
  JsonRpcProvider,
  Network,
  NonceManager,
  VoidSigner,
  Wallet,
  hexlify,
  randomBytes,
  toQuantity,
  type Signer,
} from "ethers";
import { ethers, network } from "hardhat";
import { BackwardsCompatibilityProviderAdapter } from "hardhat/internal/core/providers/backwards-compatibility";
import { HttpProvider } from "hardhat/internal/core/providers/http";
import { BalancedSigner } from "../../../deploy/transactions/balancedEndpoint";
import { TransactionRejected, type SendOptions } from "../../../sdk/chain/broadcaster";
import { sendAndConfirm } from "../../../sdk/chain/sendAndConfirm";
import { UnconfirmedError } from "../../../sdk/chain/awaitReceipt";
import { EndpointSigner } from "../../../tasks/signers/endpointSigner";
import {
  BAD_GATEWAY,
  HANG_UP,
  losing,
  refusing,
  startUnreliableEndpoint,
  type Fault,
  type UnreliableEndpoint,
} from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";

const RAW = "eth_sendRawTransaction";
const RECEIPT = "eth_getTransactionReceipt";
const INDEXING = refusing("transaction indexing is in progress");
const VALUE = 5n;

describe("sendAndConfirm", () => {
  let endpoint: UnreliableEndpoint;
  let wallet: Wallet;
  let to: string;

  before(async () => {
    endpoint = await startUnreliableEndpoint();
  });
  beforeEach(async () => {
    endpoint.reset();
    wallet = await endpoint.newWallet();
    to = hexlify(randomBytes(20));
  });
  after(() => endpoint.stop());

  const pay = (signer: Signer = wallet, options: SendOptions = {}) =>
    sendAndConfirm(signer, { to, value: VALUE }, { pollMs: 0, ...options });
  const broadcasts = (): number => endpoint.methods.filter((method) => method === RAW).length;
  const failureOf = (paying: Promise<unknown>) => errorOf(paying, UnconfirmedError);
  /** Sends a transaction from the same account, without going through the endpoint. */
  const sendDirectly = (value: bigint) =>
    wallet.connect(ethers.provider).sendTransaction({ to, value, gasLimit: 50_000 });

  async function expectPaidOnce(signer: Signer = wallet, options: SendOptions = {}): Promise<void> {
    const { hash } = await pay(signer, options);
    expect((await ethers.provider.getTransactionReceipt(hash))?.status).to.equal(1);
    expect(await ethers.provider.getBalance(to)).to.equal(VALUE);
  }

  /** An account of the node, connected as Hardhat connects it. */
  async function hardhatSigner(): Promise<Signer> {
    const http = new BackwardsCompatibilityProviderAdapter(new HttpProvider(endpoint.url, "unreliable"));
    const [first] = await ethers.getSigners();
    return HardhatEthersSigner.create(new HardhatEthersProvider(http, "unreliable"), first!.address);
  }

  /** An account of a wallet that sends its transactions itself. */
  async function sendingWallet(): Promise<Signer> {
    const unsupported = refusing("the method does not exist/is not available");
    for (const method of ["account_signTransaction", "eth_signTransaction"]) endpoint.inject(method, unsupported);
    return (await EndpointSigner.all(endpoint.url, 31_337n, endpoint.provider))[0]!;
  }

  describe("when the broadcast fails", () => {
    for (const message of [
      "in-flight transaction limit reached for delegated accounts",
      "gapped-nonce tx from delegated accounts",
      "authority already reserved",
      "txpool is full",
      "transaction underpriced",
    ]) {
      it(`repeats it after the node error "${message}"`, async () => {
        endpoint.inject(RAW, refusing(message), 2);
        await expectPaidOnce();
        expect(broadcasts()).to.equal(3);
      });
    }

    const signers: Readonly<Record<string, readonly [string, () => Signer | Promise<Signer>]>> = {
      "a local key": [RAW, () => wallet],
      "a load-balanced signer": [RAW, () => BalancedSigner.over(wallet, { pollMs: 0 })],
      "a nonce manager": [RAW, () => new NonceManager(wallet)],
      "Hardhat's signer": ["eth_sendTransaction", hardhatSigner],
      "a wallet that sends": ["eth_sendTransaction", sendingWallet],
    };
    for (const [name, [method, signerOf]] of Object.entries(signers)) {
      for (const error of ["already known", "nonce too low", "request timed out", "nein", BAD_GATEWAY, HANG_UP]) {
        it(`pays once with ${name} if the node accepts it but the response is "${error}"`, async () => {
          const signer = await signerOf();
          endpoint.inject(method, losing(error));
          await expectPaidOnce(signer);
        });
      }
    }

    it("pays once if a wallet sends it but returns no hash", async () => {
      const signer = await sendingWallet();
      endpoint.inject("eth_sendTransaction", (pass) => pass().then(() => null));
      await expectPaidOnce(signer);
    });

    it("pays once if the connection breaks first before and then after the node receives it", async () => {
      endpoint.inject(RAW, refusing(HANG_UP));
      endpoint.inject(RAW, losing(HANG_UP));
      await expectPaidOnce();
    });

    it("pays once if the node that reports the nonce has not seen the accepted transaction", async () => {
      endpoint.inject(RAW, losing("nein"));
      endpoint.inject("eth_getTransactionCount", async () => "0x0", Infinity);
      await expectPaidOnce();
    });

    it("throws nonceUsed if an identical transaction was mined before the call", async () => {
      const request = { to, value: VALUE, nonce: 0, gasLimit: 30_000n };
      const options = { pollMs: 0, fees: async () => ({ gasPrice: 10n ** 10n }) };
      await sendAndConfirm(wallet, request, options);
      expect((await errorOf(sendAndConfirm(wallet, request, options), TransactionRejected)).kind).to.equal("nonceUsed");
    });

    it("gives up at once if the gas price is below the node's minimum", async () => {
      endpoint.inject(RAW, refusing("transaction gas price below minimum: gas tip cap 1, minimum needed 2"), Infinity);
      expect((await errorOf(pay(), TransactionRejected)).kind).to.equal("underpriced");
      expect(broadcasts()).to.equal(1);
    });

    it("gives up after 12 attempts if the pool stays full", async () => {
      endpoint.inject(RAW, refusing("txpool is full"), Infinity);
      expect((await failureOf(pay())).message).to.contain("txpool is full");
      expect(broadcasts()).to.equal(12);
    });

    it("reports an unknown outcome if it times out and the retry is refused", async () => {
      for (const message of ["nein", "insufficient funds for gas * price + value"]) {
        endpoint.inject(RAW, refusing("request timed out"));
        endpoint.inject(RAW, refusing(message));
        expect((await failureOf(pay())).outcome).to.equal("unknown");
      }
    });
  });

  it("pays twice for two identical calls, whether concurrent or through a provider that caches", async () => {
    const caching = new JsonRpcProvider(endpoint.url, 31_337, { staticNetwork: true, cacheTimeout: 2_000 });
    const signer = wallet.connect(caching);
    const receipts = [...(await Promise.all([pay(signer), pay(signer)])), await pay(signer)];
    caching.destroy();
    expect(new Set(receipts.map(({ hash }) => hash)).size).to.equal(3);
    expect(await ethers.provider.getBalance(to)).to.equal(3n * VALUE);
  });

  it("pays twice for two identical calls if a lagging node of a live chain has not seen the first", async () => {
    const provider = new JsonRpcProvider(endpoint.url, 31_337, { staticNetwork: true, cacheTimeout: -1 });
    provider.getNetwork = async () => new Network("live", 5_611);
    const signer = (await ethers.provider.getSigner(0)).connect(provider);
    const stale = toQuantity(await signer.getNonce());
    endpoint.inject("eth_getTransactionCount", async () => stale, Infinity);
    await pay(signer);
    await pay(signer);
    expect(await ethers.provider.getBalance(to)).to.equal(2n * VALUE);
  });

  it("uses the sendTransaction of a wallet that overrides it", async () => {
    class RelayedWallet extends Wallet {
      override sendTransaction = () => sendDirectly(VALUE);
    }
    await expectPaidOnce(new RelayedWallet(wallet.privateKey, endpoint.provider));
    expect(broadcasts()).to.equal(0);
  });

  it("asks a wallet that broadcasts only once, even if the error is temporary", async () => {
    endpoint.inject("eth_sendTransaction", refusing("txpool is full"));
    expect((await failureOf(pay(await sendingWallet()))).outcome).to.equal("unknown");
    expect(endpoint.methods.filter((method) => method === "eth_sendTransaction")).to.have.lengthOf(1);
  });

  it("ends the wait if the provider is destroyed", async () => {
    const provider = new JsonRpcProvider(endpoint.url, 31_337, { staticNetwork: true });
    endpoint.inject(RECEIPT, async () => {
      provider.destroy();
      return null;
    });
    expect((await failureOf(pay(wallet.connect(provider)))).outcome).to.equal("unknown");
  });

  describe("on BSC", () => {
    it("returns only once the transaction's block is finalized", async () => {
      const provider = Object.assign(
        new JsonRpcProvider(endpoint.url, 31_337, { staticNetwork: true, cacheTimeout: -1 }),
        { getNetwork: async () => new Network("bsc", 56) },
      );
      const signer = Object.assign(new VoidSigner(wallet.address, provider), {
        sendTransaction: () => sendDirectly(VALUE),
      });
      const before = await network.provider.send("eth_getBlockByNumber", ["latest", false]);
      let askedBeforeFinal = 0;
      const lagging: Fault = async (pass, [tag]) => (tag === "finalized" && askedBeforeFinal++ < 10 ? before : pass());
      endpoint.inject("eth_getBlockByNumber", lagging, Infinity);
      await expectPaidOnce(signer);
      expect(askedBeforeFinal).to.be.above(10);
    });
  });

  describe("while it waits", () => {
    const changed =
      (change: object): Fault =>
      async (pass) => ({ ...((await pass()) as object), ...change });
    const receiptFaults: Readonly<Record<string, Fault>> = {
      "an error": INDEXING,
      "an error page": refusing(BAD_GATEWAY),
      "a closed connection": refusing(HANG_UP),
      "null, although the nonce is used": async () => null,
      "an empty object": async () => ({}),
      "a receipt without a status": changed({ status: null }),
      "a receipt without a block": changed({ blockNumber: "soon", blockHash: null }),
      "another transaction's receipt": changed({ transactionHash: ethers.ZeroHash, status: "0x0" }),
    };
    for (const [name, fault] of Object.entries(receiptFaults)) {
      it(`pays once if 30 requests for the receipt return ${name}`, async () => {
        endpoint.inject(RECEIPT, fault, 30);
        await expectPaidOnce(BalancedSigner.over(wallet, { pollMs: 0 }));
        expect(broadcasts()).to.equal(1);
      });
    }

    it("pays once if every other request fails after the broadcast", async () => {
      endpoint.inject(RAW, async (pass) => {
        for (const method of ["eth_blockNumber", "eth_getTransactionCount", "eth_getBlockByNumber", RECEIPT]) {
          endpoint.inject(method, INDEXING, 10);
        }
        const hash = await pass();
        await mine();
        return hash;
      });
      await expectPaidOnce(wallet, { confirmations: 2 });
    });

    it("pays once with Hardhat's signer if the node cannot look up transactions", async () => {
      endpoint.inject("eth_getTransactionByHash", INDEXING, Infinity);
      await expectPaidOnce(await hardhatSigner());
    });

    it("prints the hash at once, and reports an unknown outcome with it at the deadline", async () => {
      const lines: string[] = [];
      endpoint.inject(RECEIPT, INDEXING, Infinity);
      const { outcome, message } = await failureOf(pay(wallet, { timeoutMs: 1, say: (line) => lines.push(line) }));
      const [hash] = (await ethers.provider.getBlock("latest"))!.transactions;
      expect(outcome).to.equal("unknown");
      expect(message).to.contain(hash);
      expect(lines[0]).to.contain(hash);
    });

    it("stops searching at the deadline if the endpoint has endless blocks", async () => {
      endpoint.inject(RAW, async () => {
        endpoint.inject("eth_blockNumber", async () => "0xffffffffff", Infinity);
        endpoint.inject(
          "eth_getTransactionCount",
          async (_, [, tag]) => (tag === "0xffffffffff" ? "0x1" : "0x0"),
          Infinity,
        );
        endpoint.inject("eth_getBlockByNumber", async () => ({ transactions: [] }), Infinity);
        throw new Error("already known");
      });
      expect((await failureOf(pay(wallet, { timeoutMs: 200 }))).outcome).to.equal("unknown");
    });

    it("reports a replacement if another call is mined with the same nonce", async () => {
      endpoint.inject(RAW, async () => (await sendDirectly(1n)).hash);
      expect((await failureOf(pay())).outcome).to.equal("replaced");
    });

    it("succeeds if the same call is mined under another hash", async () => {
      endpoint.inject(RAW, async () => (await sendDirectly(VALUE)).hash);
      await expectPaidOnce();
    });

    it("succeeds if a reorganization replaces the replacement with the transaction", async () => {
      const snapshot = await takeSnapshot();
      endpoint.inject(RAW, async (broadcast) => {
        const { hash } = await sendDirectly(1n);
        const reorganize: Fault = async (pass, [asked]) => {
          const receipt = await pass();
          if (asked !== hash) return receipt;
          endpoint.reset();
          await snapshot.restore();
          await broadcast();
          return receipt;
        };
        endpoint.inject(RECEIPT, reorganize, Infinity);
        return hash;
      });
      await expectPaidOnce();
    });

    it("counts the confirmations again if a reorganization moves the transaction", async () => {
      const snapshot = await takeSnapshot();
      const first = (await ethers.provider.getBlockNumber()) + 1;
      endpoint.inject(RAW, (broadcast) => {
        endpoint.inject(RECEIPT, async (pass) => {
          const receipt = await pass();
          await snapshot.restore();
          await mine(3);
          await broadcast();
          await mine();
          return receipt;
        });
        return broadcast();
      });
      expect((await pay(wallet, { confirmations: 2 })).blockNumber).to.equal(first + 3);
    });

    it("reports a revert if the receipt shows one", async () => {
      endpoint.inject(RAW, async (pass) => {
        await setCode(to, "0x60006000fd");
        await network.provider.send("evm_setAutomine", [false]);
        const hash = await pass().finally(() => network.provider.send("evm_setAutomine", [true]));
        await network.provider.send("evm_mine");
        return hash;
      });
      const paying = sendAndConfirm(wallet, { to, gasLimit: 50_000n }, { pollMs: 0 });
      expect((await failureOf(paying)).outcome).to.equal("reverted");
    });
  });
});
