import { expect } from "chai";
import { Transaction, Wallet, id, verifyTypedData } from "ethers";
import { NoWalletResponseError } from "../../../sdk/chain/signOrSend";
import { methodNotFound } from "../../../devnet/bsc/rpcFailure";
import { WalletEndpoint } from "../../../tasks/signers/walletEndpoint";
import { listenForRpc, type Listening, type RpcCall } from "../../support/endpoints/loopback";
import { startSignerStub, type SignerBehaviour } from "../../support/scenes/signerStub";
import { errorMessageOf } from "../support";

const CHAIN = 97n;
const KEY = new Wallet(id("an account in a wallet"));
const HASH = id("a transaction that a wallet has sent");
const TRANSACTION = {
  from: KEY.address,
  to: KEY.address,
  value: "0x1",
  gas: "0x5208",
  gasPrice: "0x1",
  nonce: "0x0",
  chainId: "0x61",
};
const TYPED = {
  domain: { name: "Market" },
  types: { Order: [{ name: "price", type: "uint8" }] },
  message: { price: 1 },
};

type Handler = (call: RpcCall) => Promise<unknown>;

/** A geth node without keys. */
function nodeOn(chainId: string): Handler {
  return async ({ method }) => {
    if (method === "eth_chainId") return chainId;
    if (method === "web3_clientVersion") return "Geth/v1.7.3/linux-amd64/go1.25.0";
    throw method === "eth_signTransaction" ? new Error("unknown account") : methodNotFound(method);
  };
}

describe("WalletEndpoint", () => {
  let server: Listening;
  let methods: string[];
  afterEach(() => server.stop());

  async function open(starting: Promise<Listening>): Promise<WalletEndpoint> {
    methods = [];
    server = await starting;
    return WalletEndpoint.open(server.url, CHAIN);
  }

  const intercept: SignerBehaviour["intercept"] = ({ method }, respond) => {
    methods.push(method);
    return respond();
  };

  /** Starts a wallet that answers Frame's own methods, and forwards the others to its node. */
  function startFrame(send: () => Promise<unknown>, node = nodeOn("0x61")): Promise<Listening> {
    return listenForRpc(async (call) => {
      methods.push(call.method);
      if (call.method === "web3_clientVersion") return "Frame/v0.6.11";
      if (call.method === "eth_chainId") return "0x61";
      if (call.method === "eth_accounts") return [KEY.address];
      return call.method === "eth_sendTransaction" ? send() : node(call);
    });
  }

  async function expectSigned(wallet: WalletEndpoint): Promise<void> {
    const signed = await wallet.sign(TRANSACTION);
    expect("raw" in signed && Transaction.from(signed.raw).from).to.equal(KEY.address);
  }

  for (const [setup, behaviour] of [
    ["no downstream node", {}],
    ["a downstream node on another chain", { downstream: nodeOn("0x7a69") }],
    ["a downstream node on the same chain", { downstream: nodeOn("0x61") }],
  ] as const) {
    it(`calls only Web3Signer's own methods if it has ${setup}`, async () => {
      const wallet = await open(startSignerStub(KEY, "web3signer", { ...behaviour, intercept }));
      await expectSigned(wallet);
      const signature = await wallet.signTypedData(KEY.address, TYPED);
      expect(verifyTypedData(TYPED.domain, TYPED.types, TYPED.message, signature)).to.equal(KEY.address);
      expect(methods).to.deep.equal(["health_status", "eth_accounts", "eth_signTransaction", "eth_signTypedData"]);
    });
  }

  it("names the chain for which Web3Signer signs if it is another one", async () => {
    const wallet = await open(startSignerStub(KEY, "web3signer", { change: { chainId: 56 } }));
    expect(await errorMessageOf(wallet.sign(TRANSACTION))).to.contain("is on chain 56");
  });

  it("does not ask a signer to send after a rejection that sounds like a missing method", async () => {
    const wallet = await open(startSignerStub(KEY, "web3signer", { rejection: "unknown account", intercept }));
    expect(await errorMessageOf(wallet.sign(TRANSACTION))).to.contain("unknown account");
    expect(methods).to.deep.equal(["health_status", "eth_accounts", "eth_signTransaction"]);
  });

  for (const [program, others] of [
    ["a geth node", nodeOn("0x61")],
    ["an unknown program without a node", ({ method }: RpcCall) => Promise.reject(methodNotFound(method))],
  ] as const) {
    it(`asks ${program} to sign without sending`, async () => {
      const signsOnly: SignerBehaviour["intercept"] = (call, respond) =>
        ["eth_accounts", "eth_signTransaction"].includes(call.method) ? respond() : others(call);
      await expectSigned(await open(startSignerStub(KEY, "web3signer", { intercept: signsOnly })));
    });
  }

  it("asks Frame to send, whichever error its node returns for other methods", async () => {
    const wallet = await open(
      startFrame(
        async () => HASH,
        () => Promise.reject(new Error("403")),
      ),
    );
    methods = [];
    expect(await wallet.sign(TRANSACTION)).to.deep.equal({ hash: HASH });
    expect(methods).to.deep.equal(["eth_sendTransaction"]);
  });

  for (const [code, message, isInDoubt] of [
    [4_001, "User rejected the request", false],
    [-32_000, "unknown account", false],
    [-32_000, "already known", true],
    [-32_603, "Internal error", true],
    [-32_002, "request timed out", true],
    [-32_005, "limit exceeded", true],
  ] as const) {
    it(`asks Frame only once if it answers "${message}", and knows whether it may have sent`, async () => {
      const wallet = await open(startFrame(() => Promise.reject({ code, message })));
      methods = [];
      const error = await wallet.sign(TRANSACTION).catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(Error);
      expect(error instanceof NoWalletResponseError).to.equal(isInDoubt);
      expect(methods).to.deep.equal(["eth_sendTransaction"]);
    });
  }
});
