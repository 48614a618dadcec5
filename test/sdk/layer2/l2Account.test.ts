import { expect } from "chai";
import { Wallet, ZeroAddress, hexlify } from "ethers";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { SdkError } from "../../../sdk/errors";
import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { L2Account, payable, type L2SessionSettings } from "../../../sdk/layer2/l2Account";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Fetch } from "../../../sdk/transport/fetch";
import { keySigner, walletSigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { NEVER, player } from "../../support/layer2/ledger";
import { accountOf, balanceOf, now } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";

/** Terms of a table for a stake. */
const table = (game: Scene["game"], stake: bigint): L2SessionSettings => ({
  game,
  stake,
  players: 2,
  moveSeconds: 7_200,
  lifeSeconds: 720_000,
  setup: new Uint8Array(),
  startBy: now() + 3_600n,
});
const RIGHTS = { expiry: NEVER, scope: SCOPE.Games, gameId: 1n, asset: 0, budget: 1_000n };
const FUNDS = 1_000_000n;
const TO_BOB = { receiver: walletOf(1).address, asset: 0 };

/** Player 0 moves once, and has won. */
function oneMove(call: RulesCall): RulesResult {
  if (call.call === "start") return { state: Uint8Array.of(1) };
  if (call.call === "play") return call.move[0] === 7 ? undefined : { state: Uint8Array.of(2) };
  if (call.call === "outcome") return { over: call.state[0] === 2, shareBps: [10_000n, 0n] };
  return undefined;
}

const withSequencer = (play: (scene: Scene) => Promise<void>): Promise<void> => withScene(oneMove, FUNDS, play);

async function failure(action: Promise<unknown>): Promise<SdkError> {
  const error = await action.then(
    () => undefined,
    (cause: unknown) => cause,
  );
  expect(error).to.be.instanceOf(SdkError);
  return error as SdkError;
}

describe("L2Account", () => {
  it("finds an owner's L2 accounts and their balances", () =>
    withSequencer(async ({ api, account }) => {
      const signer = await walletSigner(walletOf(1), VENUE);
      const found = await L2Account.of(api, signer);
      expect(found.map(({ index }) => index)).to.deep.equal([accountOf(1)]);
      expect(await (await account(1)).balance(0)).to.include({ index: balanceOf(1), amount: FUNDS });
      expect(await (await account(1)).balance(5)).to.equal(undefined);
    }));

  it("resolves a receiver's name for transfers and withdrawals, and assigns nonces in call order", () =>
    withSequencer(async ({ baseUrl }) => {
      const resolveName = async (name: string) => (name === "bob.dice.cos" ? TO_BOB.receiver : null);
      const api = new SequencerApi(baseUrl, fetch, { resolveName });
      const alice = new L2Account(api, accountOf(0), await walletSigner(walletOf(0), VENUE));
      const pay = (receiver: string) => alice.transfer(balanceOf(0), balanceOf(1), 5n, { receiver, asset: 0 });
      const receipts = await Promise.all([pay("bob@dice"), alice.openBalance(1)]);
      expect(receipts.map(({ nonce }) => nonce)).to.deep.equal([0n, 1n]);
      expect((await failure(pay("eve"))).code).to.equal("UNKNOWN_NAME");
      expect((await api.accountsOf("bob@dice"))[0]?.balances[0]?.amount).to.equal(FUNDS + 5n);
      const { exit } = await alice.withdraw({ index: balanceOf(0), asset: 0 }, 5n, "bob@dice");
      expect(exit.receiver).to.equal(TO_BOB.receiver.toLowerCase());
    }));

  it("transfers to an existing account and to a new address with a wallet's typed-data signature", () =>
    withSequencer(async ({ api, account }) => {
      const alice = await account(0);
      const receipt = await alice.transfer(balanceOf(0), balanceOf(1), 400n, TO_BOB);
      expect(receipt.nonce).to.equal(0n);
      expect(await (await account(1)).balance(0)).to.include({ amount: FUNDS + 400n });
      const stranger = Wallet.createRandom().address;
      const opened = await alice.transferToNew(balanceOf(0), stranger, 600n, 0);
      expect(opened.leaves).to.have.length(2);
      const [found] = await api.accountsOf(stranger.toLowerCase());
      expect([found?.index, found?.balances[0]?.index]).to.deep.equal(opened.leaves);
      expect(await alice.balance(0)).to.include({ amount: FUNDS - 1_000n });
      const receiptNow = await alice.reached(receipt.hash, "posted", 20, AbortSignal.timeout(240_000));
      expect(["posted", "certified", "final"]).to.include(receiptNow.status);
    }));

  it("lets a session key play a game but not transfer funds, and lets the key revoke itself", () =>
    withSequencer(async ({ api, account, game }) => {
      const alice = await account(0);
      const bob = await account(1);
      const secret = Wallet.createRandom();
      const key = keySigner(nobleSignatures.keyOf(secret.privateKey), VENUE);
      await alice.grantKey({ key: secret.address, ...RIGHTS });
      const [keyed] = (await L2Account.of(api, key)) as [L2Account];
      expect(keyed.index).to.equal(accountOf(0));

      const { session } = await keyed.openSession(balanceOf(0), table(game, 1_000n));
      await bob.joinSession(session, balanceOf(1), NEVER);
      expect(await api.session(session)).to.include({ phase: "running", seats: 2, state: "0x01" });
      const rejected = await failure(keyed.play(session, 0, Uint8Array.of(7)));
      expect(rejected.context).to.include({ error: "RULES_REJECTED" });
      await keyed.play(session, 0, Uint8Array.of(1));
      await keyed.settle(session);
      expect(await api.session(session)).to.equal(undefined);
      expect(await alice.balance(0)).to.include({ amount: FUNDS + 1_000n });

      const beyond = await failure(keyed.transfer(balanceOf(0), balanceOf(1), 1n, TO_BOB));
      expect(beyond.code).to.equal("L2_REJECTED");
      expect(beyond.context).to.include({ error: "WRONG_SCOPE" });
      await keyed.revokeKey(secret.address);
      expect(await L2Account.of(api, key)).to.deep.equal([]);
    }));

  it("finds every account that granted a session key, or only those of one owner if an owner is given", () =>
    withSequencer(async ({ api, account }) => {
      const secret = Wallet.createRandom();
      const key = keySigner(nobleSignatures.keyOf(secret.privateKey), VENUE);
      for (const stranger of [0, 1, 2]) {
        await (await account(stranger)).grantKey({ key: secret.address, ...RIGHTS });
      }
      const indices = async (owner?: string): Promise<readonly number[]> =>
        (await L2Account.of(api, key, owner)).map(({ index }) => index);
      expect(await indices()).to.deep.equal([accountOf(0), accountOf(1), accountOf(2)]);
      expect(await indices(walletOf(1).address)).to.deep.equal([accountOf(1)]);
      expect(await indices(secret.address)).to.deep.equal([]);
    }));

  it("puts four concurrently granted session keys in separate slots, and rejects a fifth unless a slot is named or freed", () =>
    withSequencer(async ({ api, account }) => {
      const alice = await account(0);
      const [a, b, c, d, e, f] = [1, 2, 3, 4, 5, 6].map((number) => hexlify(player(10 + number).address));
      const grant = (key = "", slot?: number) => alice.grantKey({ key, ...RIGHTS, ...(slot && { slot }) });
      const keys = async () => (await api.account(alice.index))?.keys.map(({ address }) => address);
      await Promise.all([a, b, c, d, b].map((key) => grant(key)));
      expect((await failure(grant(e))).code).to.equal("NO_FREE_SLOT");
      expect(await keys()).to.deep.equal([a, b, c, d]);
      await grant(e, 3);
      await alice.revokeKey(b!);
      expect(await keys()).to.deep.equal([a, ZeroAddress, e, d]);
      await grant(f);
      expect(await keys()).to.deep.equal([a, f, e, d]);
    }));

  it("lets a session key move only after the owner calls giveSeat for it, which deducts the wager from the key's budget", () =>
    withSequencer(async ({ api, account, game }) => {
      const alice = await account(0);
      const bob = await account(1);
      const key = walletOf(9);
      const keyed = new L2Account(api, alice.index, await walletSigner(key, VENUE));
      await alice.grantKey({ key: key.address, ...RIGHTS });
      const { session } = await alice.openSession(balanceOf(0), table(game, 400n));
      await bob.joinSession(session, balanceOf(1), NEVER);
      expect((await failure(keyed.play(session, 0, Uint8Array.of(1)))).code).to.equal("L2_REJECTED");
      await alice.giveSeat(session, 0, key.address);
      await keyed.play(session, 0, Uint8Array.of(1));
      expect(await api.session(session)).to.include({ state: "0x02" });
      expect((await api.account(alice.index))?.keys[0]).to.include({ budget: 600n });
    }));

  it("transfers the account to a new owner and removes its session keys", () =>
    withSequencer(async ({ api, account }) => {
      const alice = await account(0);
      const newOwner = await walletSigner(walletOf(9), VENUE);
      await alice.grantKey({ key: walletOf(8).address, ...RIGHTS });
      await alice.changeOwner(newOwner.address);
      expect((await failure(alice.transfer(balanceOf(0), balanceOf(1), 1n, TO_BOB))).code).to.equal("NOT_A_SIGNER");
      expect(await L2Account.of(api, await walletSigner(walletOf(8), VENUE))).to.deep.equal([]);
      const [inherited] = await L2Account.of(api, newOwner);
      await inherited?.transfer(balanceOf(0), balanceOf(1), 5n, TO_BOB);
      expect(await alice.balance(0)).to.include({ amount: FUNDS - 5n });
    }));

  it("signs a transaction for someone else to submit, returning identical bytes until the nonce is used", () =>
    withSequencer(async ({ api, game }) => {
      const signer = keySigner(nobleSignatures.keyOf(walletOf(0).privateKey), VENUE);
      const alice = new L2Account(api, accountOf(0), signer);
      const { session } = await alice.openSession(balanceOf(0), table(game, 1_000n));
      const leave = { kind: "SessionLeave", session: session.index, balance: balanceOf(0) } as const;
      const signed = await alice.signOnly(leave);
      expect(await alice.signOnly(leave)).to.deep.equal(signed);
      expect(await api.session(session)).to.include({ phase: "waiting" });
      await api.submit([signed]);
      expect(await api.session(session)).to.equal(undefined);
      expect(await alice.balance(0)).to.include({ amount: FUNDS });
    }));

  it("throws TERMS_CHANGED on joining if the table's wager differs from the one that the player saw", () =>
    withSequencer(async ({ account, game }) => {
      const alice = await account(0);
      const bob = await account(1);
      const { session } = await alice.openSession(balanceOf(0), table(game, 500n));
      const error = await failure(bob.joinSession({ ...session, stake: 50n }, balanceOf(1), NEVER));
      expect(error.code).to.equal("TERMS_CHANGED");
      expect(error.context).to.include({ found: 500n });
      await alice.leaveSession(session, balanceOf(0));
      expect(await alice.balance(0)).to.include({ amount: FUNDS });
    }));

  it("creates a withdrawal with the given receiver, amount, fee and fill deadline", () =>
    withSequencer(async ({ api, account }) => {
      const { exit } = await (
        await account(2)
      ).withdraw({ index: balanceOf(2), asset: 0 }, 123_457n, TO_BOB.receiver, { fee: 7n, fillDeadline: 9n });
      const [owner, receiver] = [2, 1].map((number) => hexlify(player(number).address));
      expect(exit).to.include({ owner, receiver, amount: 123_457n, fee: 7n, fillDeadline: 9n });
      expect(await api.leaf(exit.index)).to.deep.equal(exit);
    }));

  it("throws AMOUNT_NOT_PAYABLE, with the nearest valid amount, if a transfer amount has too many digits to encode", () =>
    withSequencer(async ({ account }) => {
      const amount = 10n ** 18n + 1n;
      const error = await failure((await account(0)).transfer(balanceOf(0), balanceOf(1), amount, TO_BOB));
      expect(error.code).to.equal("AMOUNT_NOT_PAYABLE");
      expect(error.context).to.include({ amount, nearest: payable(amount) });
      expect(payable(amount)).to.equal(10n ** 18n);
    }));

  /** Returns a client of account 0 whose submissions meet these faults, one each, and the bodies that it has sent. */
  async function troubled(baseUrl: string, faults: ((send: () => Promise<Response>) => Promise<Response>)[]) {
    const bodies: unknown[] = [];
    const fetcher: Fetch = (url, init) => {
      const fault = init.method === "POST" ? faults[bodies.push(init.body) - 1] : undefined;
      return fault === undefined ? fetch(url, init) : fault(() => fetch(url, init));
    };
    const signer = await walletSigner(walletOf(0), VENUE);
    const alice = new L2Account(new SequencerApi(baseUrl, fetcher), accountOf(0), signer);
    return { alice, bodies, pay: () => alice.transfer(balanceOf(0), balanceOf(1), 9n, TO_BOB) };
  }
  const loseResponse = (send: () => Promise<Response>) => send().then(() => Promise.reject(new TypeError("reset")));
  const respond = (status: number) => async () => Response.json({ error: "BUSY", message: "" }, { status });
  const reject = (error: string) => async (send: () => Promise<Response>) =>
    new Response((await (await send()).text()).replace(/"status":"\w+"/, `"error":"${error}","message":""`));

  it("resends the same signed transfer after 5xx errors or a lost response until it gets a receipt, and pays once", () =>
    withSequencer(async ({ baseUrl, account }) => {
      const { bodies, pay } = await troubled(baseUrl, [respond(503), loseResponse, respond(502), respond(429)]);
      expect(await pay()).to.include({ nonce: 0n });
      expect([bodies.length, new Set(bodies).size]).to.deep.equal([5, 1]);
      expect(await (await account(1)).balance(0)).to.include({ amount: FUNDS + 9n });
      expect(await pay()).to.include({ nonce: 1n });
    }));

  it("does not resend a transaction if the first response is 429, and stops resending once the resendMs time limit has passed", () =>
    withSequencer(async ({ baseUrl }) => {
      const { alice, bodies, pay } = await troubled(baseUrl, [429, 503, 503, 503].map(respond));
      expect((await failure(pay())).context).to.include({ status: 429 });
      expect(bodies).to.have.lengthOf(1);
      alice.resendMs = 100;
      expect((await failure(pay())).context).to.include({ status: 503, nonce: 0n });
      expect(bodies.length).to.be.at.most(3);
    }));

  it("keeps resending a transaction whose first response was lost while the sequencer returns temporary errors such as BUSY", () =>
    withSequencer(async ({ baseUrl, account }) => {
      const { pay } = await troubled(baseUrl, [
        loseResponse,
        ...["BUSY", "L1_UNAVAILABLE", "RATE_LIMITED"].map(reject),
      ]);
      expect(await pay()).to.include({ nonce: 0n });
      expect(await (await account(1)).balance(0)).to.include({ amount: FUNDS + 9n });
    }));

  it("resends a transaction while the sequencer cannot read layer 1, and reports the rejection after resendMs", () =>
    withSequencer(async ({ baseUrl }) => {
      const { alice, bodies, pay } = await troubled(baseUrl, [
        reject("L1_UNAVAILABLE"),
        (send) => send(),
        reject("L1_UNAVAILABLE"),
      ]);
      expect(await pay()).to.include({ nonce: 0n });
      expect([bodies.length, new Set(bodies).size]).to.deep.equal([2, 1]);
      alice.resendMs = 0;
      expect((await failure(pay())).context).to.include({ error: "L1_UNAVAILABLE" });
    }));

  it("does not report a resent transaction as rejected, because its first copy may have been executed", () =>
    withSequencer(async ({ baseUrl }) => {
      for (const error of ["NONCE_USED", "FORGED", "UNKNOWN_LEAF", "BUSY"]) {
        const { alice, pay } = await troubled(baseUrl, [loseResponse, reject(error)]);
        // The time is up after the second copy.
        if (error === "BUSY") alice.resendMs = 400;
        const codes = [(await failure(pay())).code, (await failure(pay())).code];
        expect(codes, error).to.deep.equal(["SEQUENCER_UNAVAILABLE", "NONCE_MOVED"]);
      }
    }));

  it("does not resend a settle or timeout transaction, which has no nonce", () =>
    withSequencer(async ({ baseUrl }) => {
      for (const kind of ["SessionSettle", "SessionTimeout"] as const) {
        const { alice, bodies } = await troubled(baseUrl, [respond(503)]);
        const { code } = await failure(alice.send({ kind, session: 99 }));
        expect([code, bodies.length], kind).to.deep.equal(["SEQUENCER_UNAVAILABLE", 1]);
      }
    }));

  it("reports the transaction hash if the sequencer's response is lost, and throws NONCE_MOVED before paying a second time", () =>
    withSequencer(async ({ baseUrl, api, account }) => {
      const deaf: Fetch = async (url, init) => {
        const response = await fetch(url, init);
        if (init.method === "POST") throw new TypeError("the line broke");
        return response;
      };
      const signer: L2Signer = await walletSigner(walletOf(0), VENUE);
      const alice = new L2Account(new SequencerApi(baseUrl, deaf), accountOf(0), signer);
      alice.resendMs = 0;
      const error = await failure(alice.transfer(balanceOf(0), balanceOf(1), 9n, TO_BOB));
      expect(error.code).to.equal("SEQUENCER_UNAVAILABLE");
      const receipt = await api.receipt(error.context.hash as string);
      expect(receipt?.nonce).to.equal(0n);
      expect(error.context.nonce).to.equal(0n);
      const again = await failure(alice.transfer(balanceOf(0), balanceOf(1), 9n, TO_BOB));
      expect(again.code).to.equal("NONCE_MOVED");
      expect(again.context).to.include({ hash: error.context.hash, nonce: 0n });
      expect(await (await account(1)).balance(0)).to.include({ amount: FUNDS + 9n });
      const wanted = await failure(alice.transfer(balanceOf(0), balanceOf(1), 9n, TO_BOB));
      expect(wanted.context).to.include({ nonce: 1n });
      expect(await (await account(1)).balance(0)).to.include({ amount: FUNDS + 18n });
    }));

  it("reuses the nonce of a rejected transaction, and does not consume a nonce if the wallet declines to sign", () =>
    withSequencer(async ({ api }) => {
      const signer = await walletSigner(walletOf(0), VENUE);
      let declines = true;
      const sign: L2Signer["sign"] = async (...all) => {
        if (declines) throw new Error("declined");
        return signer.sign(...all);
      };
      const alice = new L2Account(api, accountOf(0), { address: signer.address, sign });
      const nonceOf = api.nonce.bind(api);
      api.nonce = async () => 5n;
      const declined = await alice.transfer(balanceOf(0), balanceOf(1), 1n, TO_BOB).catch((error: unknown) => error);
      expect(declined).to.have.property("message", "declined");
      api.nonce = nonceOf;
      declines = false;
      for (const time of [1, 2]) {
        const error = await failure(alice.transfer(balanceOf(0), balanceOf(1), FUNDS + 1n, TO_BOB));
        expect(error.context, `time ${time}`).to.include({ error: "UNDERFUNDED", nonce: 0n });
      }
      expect(await alice.transfer(balanceOf(0), balanceOf(1), 1n, TO_BOB)).to.include({ nonce: 0n });
      const late = await failure(alice.transfer(balanceOf(0), balanceOf(1), FUNDS + 1n, TO_BOB));
      expect(late.context).to.include({ kind: "Transfer", error: "UNDERFUNDED", nonce: 1n });
    }));

  it("throws NONCE_WENT_BACK if the sequencer reports a nonce below one that it has already signed", () =>
    withSequencer(async ({ api, account }) => {
      const alice = await account(0);
      for (const amount of [1n, 2n]) await alice.transfer(balanceOf(0), balanceOf(1), amount, TO_BOB);
      api.nonce = async () => 0n;
      const error = await failure(alice.transfer(balanceOf(0), balanceOf(1), 3n, TO_BOB));
      expect(error.code).to.equal("NONCE_WENT_BACK");
      expect(error.context).to.include({ nonce: 0n, signed: 1n });
    }));
});
