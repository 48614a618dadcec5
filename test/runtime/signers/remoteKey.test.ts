import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect } from "chai";
import { N, Signature, Wallet, concat, decodeRlp, encodeRlp, id, toBeHex, type TransactionLike } from "ethers";
import { network } from "hardhat";
import { recoverSigner, rotationDigest } from "../../../protocol/crosschain/header";
import { createLog } from "../../../runtime/log/log";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import { signerUrlProblem } from "../../../runtime/signers/signerUrl";
import { listen, listenForRpc, type Listening, type RpcCall } from "../../support/endpoints/loopback";
import { codeOf } from "../../support/failures";
import { startSignerStub, type SignerBehaviour } from "../../support/scenes/signerStub";
import { HEADER, ROTATION, TARGET, WALLET, signSamples, transactionOf } from "./signerSamples";

const { signal } = new AbortController();
const NO_METHOD = -32_601;
const OTHER = new Wallet(id("another key"));

describe("RemoteKey", () => {
  const servers: Listening[] = [];
  afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

  async function urlOf(starting: Promise<Listening>): Promise<string> {
    servers.push(await starting);
    return servers.at(-1)!.url;
  }
  const keyAt = (rpc: string | Record<string, string>, timeoutMs = 60_000) =>
    new RemoteKey({ rpc, address: WALLET.address.toLowerCase(), timeoutMs });
  const keyWith = async (behaviour: SignerBehaviour, wallet = WALLET) =>
    keyAt(await urlOf(startSignerStub(wallet, "web3signer", behaviour)));
  const messageOf = (work: unknown) => Promise.resolve(work).then(String, ({ message }: Error) => message);
  const signHeader = async (key: RemoteKey) => key.signHeader(HEADER, TARGET, signal);

  /** Returns a key whose signer identifies itself, and otherwise responds only to the exact requests in a recording. */
  async function replaying(dialect: "clef" | "web3signer", file: string): Promise<RemoteKey> {
    const { exchanges } = JSON.parse(readFileSync(join(__dirname, file), "utf8")) as {
      readonly exchanges: readonly (RpcCall & { readonly result?: unknown; readonly error?: { code: number } })[];
    };
    const intercept: SignerBehaviour["intercept"] = async ({ method, params }, respond) => {
      if (params.length === 0 && method !== "account_list") return respond();
      const found = exchanges.find((each) => each.method === method && isDeepStrictEqual(each.params, params));
      return found?.result ?? Promise.reject(found?.error ?? new Error("this request was not recorded"));
    };
    return keyAt(await urlOf(startSignerStub(WALLET, dialect, { intercept })));
  }

  for (const [dialect, expected] of [
    ["web3signer", ["health_status", "eth_accounts", "eth_signTypedData", "eth_signTransaction"]],
    ["clef", ["health_status", "account_version", "account_list", "account_signTypedData", "account_signTransaction"]],
  ] as const) {
    it(`identifies ${dialect} once, and then calls only its own methods`, async () => {
      const methods: string[] = [];
      const intercept: SignerBehaviour["intercept"] = ({ method }, respond) => {
        methods.push(method);
        return respond();
      };
      const key = keyAt(await urlOf(startSignerStub(WALLET, dialect, { intercept })));
      await key.requireListed(signal);
      await signHeader(key);
      await key.requestTransaction(transactionOf(2), signal);
      expect(methods).to.deep.equal(expected);
    });
  }

  it("does not try another signer's method after a rejection that sounds like a missing method", async () => {
    const forwarded: RpcCall[] = [];
    for (const rejection of ["unknown account", "this method is not allowed"]) {
      const key = await keyWith({ rejection, downstream: async (call) => forwarded.push(call) });
      expect(await messageOf(signHeader(key))).to.contain(rejection);
    }
    expect(forwarded).to.deep.equal([]);
  });

  it("recovers if Clef was failing when it was first asked to identify itself", async () => {
    let isDown = true;
    const intercept: SignerBehaviour["intercept"] = (_, respond) =>
      isDown ? Promise.reject(new Error("starting")) : respond();
    const key = keyAt(await urlOf(startSignerStub(WALLET, "clef", { intercept })));
    expect(await codeOf(signHeader(key))).to.equal("SIGNER_UNAVAILABLE");
    isDown = false;
    expect(await signHeader(key)).to.equal((await signSamples(WALLET)).header);
  });

  it("produces the same signatures as a local key for all message and transaction types with Web3Signer", async () => {
    const key = await replaying("web3signer", "web3jResponses.json");
    expect(await signSamples(key)).to.deep.equal(await signSamples(WALLET));
    await key.requireTypedData("validator", signal);
  });

  it("accepts signatures for a lane header, a rotation and a batch certificate from Hardhat's EIP-712 signer", async () => {
    const [address] = (await network.provider.send("eth_accounts")) as [string];
    const node = listenForRpc(({ method, params }) => network.provider.send(`${method}_v4`, [...params]));
    const key = new RemoteKey({ rpc: await urlOf(node), address, timeoutMs: 60_000 });
    const rollup = { chainId: TARGET.chainId, rollup: TARGET.gateway };
    const signatures = [
      await key.signHeader(HEADER, TARGET),
      await key.signRotation(ROTATION, TARGET),
      await key.signCertificate({ batchHash: id("batch"), number: 5n, epoch: 2n }, rollup),
    ];
    expect(recoverSigner(rotationDigest(ROTATION, TARGET), signatures[1]!)).to.equal(key.address);
    expect(new Set(signatures).size).to.equal(3);
  });

  it("produces the same signatures as a local key with Clef, for everything except signer set rotations", async () => {
    const key = await replaying("clef", "clefResponses.json");
    const options = { hasRotation: false };
    await key.requireListed(signal);
    expect(await signSamples(key, options)).to.deep.equal(await signSamples(WALLET, options));
    await key.requireTypedData("layer2", signal);
  });

  it("throws an explanatory error if the Clef signer cannot sign a validator's message, uses another chain ID or denies a request", async () => {
    const key = await replaying("clef", "clefResponses.json");
    expect(await messageOf(key.signRotation(ROTATION, TARGET))).to.contain("Use Web3Signer");
    expect(await messageOf(key.requireTypedData("validator", signal))).to.contain("Use Web3Signer");
    expect(await messageOf(key.requestTransaction({ ...transactionOf(2), chainId: 56n }, signal))).to.contain(
      "--chainid",
    );
    const order = key.signTypedData({ name: "Market" }, { Order: [{ name: "price", type: "uint256" }] }, { price: 1 });
    expect(await messageOf(order)).to.contain("request denied");
  });

  const changes: readonly (readonly [type: 0 | 2 | 3, field: string, change: TransactionLike])[] = [
    [0, "chainId", { chainId: 1 }],
    [0, "chainId", { chainId: 0 }],
    [0, "gasPrice", { gasPrice: 1 }],
    [2, "chainId", { chainId: 1 }],
    [2, "nonce", { nonce: 8 }],
    [2, "gasLimit", { gasLimit: 21_000 }],
    [2, "to", { to: OTHER.address }],
    [2, "value", { value: 6 }],
    [2, "data", { data: "0x" }],
    [2, "maxFeePerGas", { maxFeePerGas: 10n ** 12n }],
    [2, "maxPriorityFeePerGas", { maxPriorityFeePerGas: 1 }],
    [2, "accessList", { accessList: [{ address: OTHER.address, storageKeys: [] }] }],
    [3, "maxFeePerBlobGas", { maxFeePerBlobGas: 17 }],
    [3, "blobVersionedHashes", { blobVersionedHashes: [`0x01${"00".repeat(31)}`] }],
    [3, "type 2", { type: 2, maxFeePerBlobGas: null, blobVersionedHashes: null }],
  ];
  it("throws SIGNATURE_INVALID, naming the field, if the remote signer changed any field of a transaction", async () => {
    for (const [type, field, change] of changes) {
      const signing = (await keyWith({ change })).requestTransaction(transactionOf(type), signal);
      expect([await codeOf(signing), await messageOf(signing)].join())
        .to.contain("SIGNATURE_INVALID")
        .and.contain(field);
    }
  });

  it("accepts a signed blob transaction that includes its sidecar, and returns it without the sidecar", async () => {
    const wrap = (raw: unknown) => concat(["0x03", encodeRlp([decodeRlp(`0x${`${raw}`.slice(4)}`), [], [], []])]);
    const key = await keyWith({
      intercept: ({ params }, respond) => (params.length === 0 ? respond() : respond().then(wrap)),
    });
    expect(await key.requestTransaction(transactionOf(3), signal)).to.equal((await signSamples(WALLET)).blob);
  });

  it("rejects a remote signer that holds a different key", async () => {
    const key = await keyWith({}, OTHER);
    const work = [signHeader(key), key.requestTransaction(transactionOf(2), signal), key.requireListed(signal)];
    expect(await Promise.all(work.map(codeOf))).to.deep.equal([
      "SIGNATURE_INVALID",
      "SIGNATURE_INVALID",
      "SIGNER_UNAVAILABLE",
    ]);
  });

  it("throws SIGNATURE_INVALID if the remote signer returns anything other than a valid signature", async () => {
    const nested = encodeRlp([[["0x01"]], [["0x02"]], ["0x03"]]);
    for (const result of [null, 7, "", "0x", "hello", {}, { raw: 7 }, [], "0x02c0", nested, `0x${"00".repeat(65)}`]) {
      const key = await keyWith({
        intercept: async ({ params }, respond) => (params.length === 0 ? respond() : result),
      });
      const work = [signHeader(key), key.requestTransaction(transactionOf(0), signal)];
      expect(await Promise.all(work.map(codeOf)), `${result}`).to.deep.equal([
        "SIGNATURE_INVALID",
        "SIGNATURE_INVALID",
      ]);
    }
  });

  it("accepts a recovery ID of 0 or 1, and rejects a high s value, as the contracts do", async () => {
    const rewritten = (rewrite: (signature: Signature) => readonly string[]) =>
      keyWith({
        intercept: async ({ params }, respond) =>
          params.length === 0 ? respond() : concat(rewrite(Signature.from((await respond()) as string))),
      });
    const bare = await rewritten(({ r, s, yParity }) => [r, s, toBeHex(yParity)]);
    expect(await signHeader(bare)).to.equal((await signSamples(WALLET)).header);
    const high = await rewritten(({ r, s, yParity }) => [r, toBeHex(N - BigInt(s), 32), toBeHex(28 - yParity)]);
    expect(await codeOf(signHeader(high))).to.equal("SIGNATURE_INVALID");
  });

  it("throws a retriable SIGNER_UNAVAILABLE if the signer times out, returns no JSON or lacks the signing methods", async () => {
    const silent = keyAt(await urlOf(listen(() => undefined)), 100);
    const page = keyAt(await urlOf(listen((_, response) => response.writeHead(502).end("<html>"))));
    const node = keyAt(await urlOf(listenForRpc(() => Promise.reject({ code: NO_METHOD, message: "no" }))));
    for (const key of [silent, page, node]) {
      expect(await signHeader(key).catch((error: unknown) => error)).to.include({
        code: "SIGNER_UNAVAILABLE",
        retriable: true,
      });
    }
  });

  it("sends each chain's transactions to that chain's signer", async () => {
    const wrong = await urlOf(startSignerStub(WALLET, "clef", { change: { chainId: 56 } }));
    const key = keyAt({ 56: wrong, 31_337: await urlOf(startSignerStub(WALLET, "clef")) });
    for (const chainId of [56n, 31_337n]) await key.requestTransaction({ ...transactionOf(2), chainId }, signal);
  });

  it("sends the credentials in its URL, and keeps them out of errors and logs", async () => {
    let authorization = "";
    const echo = listen((request, response) => {
      authorization = request.headers.authorization ?? "";
      response.writeHead(401).end(`wrong password hunter2-secret for ${request.url}`);
    });
    const key = keyAt(
      `${(await urlOf(echo)).replace("//", "//relayer:hunter2-secret@")}/token-secret-0123?key=query-secret`,
    );
    const error = await signHeader(key).catch((thrown: unknown) => thrown);
    const lines: string[] = [];
    createLog({ operator: "test", level: "info" }, { write: (line) => void lines.push(line) }).error({ error, key });
    expect(authorization).to.equal(`Basic ${btoa("relayer:hunter2-secret")}`);
    expect(`${String(error)} ${key.location} ${lines.join()}`)
      .to.contain("401")
      .and.not.contain("secret");
  });

  it("allows a plain HTTP signer URL only for a host on a private network", () => {
    const isAllowed = (host: string): boolean => signerUrlProblem(`http://${host}:8550`) === undefined;
    const inside = ["localhost", "clef", "clef.internal", "127.0.0.1", "10.1.2.3", "100.64.0.1", "[::1]", "[fd00::1]"];
    const outside = [
      "signer.net",
      "localhost.net",
      "10.0.0.1.net",
      "8.8.8.8",
      "134744072",
      "[::ffff:8.8.8.8]",
      "[2002:808:808::]",
      "10.0.0.1@signer.net",
    ];
    expect([...inside, ...outside].filter(isAllowed)).to.deep.equal(inside);
    expect(signerUrlProblem("https://signer.net")).to.equal(undefined);
    for (const url of ["http://signer.net", "ws://localhost", "clef.ipc"]) {
      expect(() => keyAt(url))
        .to.throw()
        .with.property("code", "CONFIG_INVALID");
    }
  });
});
