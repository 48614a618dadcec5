import { expect } from "chai";
import { getBytes, keccak256 } from "ethers";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import type { RulesResult } from "../../../protocol/layer2/transition/rulesCall";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { SequencerApi, type LeafNamed, type Submitted } from "../../../sdk/layer2/sequencerApi";
import { codeOf } from "../../support/failures";
import { NEVER } from "../../support/layer2/ledger";
import { accountOf, balanceOf, now, player } from "../../support/layer2/sequencer";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";
import { until } from "../../support/until";

const FUNDS = 10_000n;
const WAGER = 100n;
const ID = 7n << 128n;
const MINE = balanceOf(0);
const BNB = { index: balanceOf(0), asset: 0 };
const BOB = { index: accountOf(1), owner: walletOf(1).address };
const TERMS = { stake: WAGER, players: 2, moveSeconds: 3_600, lifeSeconds: 360_000, setup: new Uint8Array() };
const rules = (): RulesResult => ({ state: Uint8Array.of(1) });

/** Answers every transaction with a refusal, and keeps it. */
class Denying extends SequencerApi {
  readonly kept: Uint8Array[] = [];
  executes = true;

  override async submit(transactions: readonly Uint8Array[]): Promise<readonly Submitted[]> {
    this.kept.push(...transactions);
    if (this.executes) expect(await super.submit(transactions)).to.have.nested.property("[0].status");
    return transactions.map((bytes) => ({ hash: keccak256(bytes), error: "WRONG_PHASE", message: "too late" }));
  }
}

/** Returns the lying sequencer, a way to make player 0's client of it, and a way to open tables. */
async function deceived({ baseUrl, account, game }: Scene) {
  const liar = new Denying(baseUrl, fetch);
  const signer = await walletSigner(walletOf(0), VENUE);
  const terms = { ...TERMS, game, startBy: now() + 3_600n };
  const open = async (number: number) => (await (await account(number)).openSession(balanceOf(number), terms)).session;
  return { liar, terms, open, client: () => new L2Account(liar, accountOf(0), signer) };
}

describe("L2Account: when the sequencer falsely reports a rejection", () => {
  it("throws NONCE_MOVED instead of signing again if a supposedly rejected transaction of any kind was executed", () =>
    withScene(rules, FUNDS, async (scene) => {
      const { api, chain, account } = scene;
      const { liar, terms, open, client } = await deceived(scene);
      const honest = await account(0);
      const bob = await account(1);
      chain.enqueue({ kind: "ListItem", market: 0, id: ID, asset: 0, royaltyBps: 0, feeBps: 0 });
      for (const [kind, number] of [
        ["ItemDeposit", 1],
        ["ItemDeposit", 0],
        ["Allow", 0],
      ] as const) {
        chain.enqueue({ kind, to: player(number).address, account: accountOf(number), id: ID, amount: 50n });
      }
      await until("the account has both items", async () => (await honest.items()).leaves.length === 2);
      const [item, allowance] = (await honest.items()).leaves as [LeafNamed<"Item">, LeafNamed<"Allowance">];
      const [bobs] = (await bob.items()).leaves as [LeafNamed<"Item">];
      const [market] = (await api.marketsOf(ID)) as [LeafNamed<"Market">];
      const sale = { amount: 5n, price: 3n, until: NEVER, validUntil: NEVER };
      await bob.offerItem(bobs, market, balanceOf(1), sale);
      const session = await open(1);
      const other = await open(1);
      const key = { key: walletOf(9).address, expiry: NEVER, scope: SCOPE.Games, gameId: 1n, asset: 0, budget: FUNDS };

      type Call = (alice: L2Account) => Promise<unknown>;
      const replacement: Call = (alice) => alice.joinSession(other, MINE, NEVER);
      const move: Call = (alice) => alice.play(session, 1, Uint8Array.of(1));
      const flows: Readonly<Record<string, readonly [denied: Call, next?: Call]>> = {
        joinSession: [(alice) => alice.joinSession(session, MINE, NEVER)],
        openSession: [(alice) => alice.openSession(MINE, terms)],
        play: [move, move],
        transfer: [(alice) => alice.transfer(MINE, balanceOf(1), 1n, { receiver: BOB.owner, asset: 0 })],
        transferToNew: [(alice) => alice.transferToNew(MINE, key.key, 1n, 0)],
        openBalance: [(alice) => alice.openBalance(1)],
        withdraw: [(alice) => alice.withdraw(BNB, 1n)],
        signOnly: [
          (alice) => alice.withdraw(BNB, 1n),
          (alice) =>
            alice.signOnly({
              kind: "Withdraw",
              from: MINE,
              amount: 1n,
              receiver: getBytes(BOB.owner),
              fee: 0n,
              fillDeadline: 0n,
            }),
        ],
        mintItem: [(alice) => alice.mintItem(allowance, BOB, 1n)],
        transferItem: [(alice) => alice.transferItem(item, BOB, 1n)],
        burnItem: [(alice) => alice.burnItem(item, 1n)],
        withdrawItem: [(alice) => alice.withdrawItem(item, 1n)],
        offerItem: [(alice) => alice.offerItem(item, market, MINE, sale)],
        buyItem: [(alice) => alice.buyItem(bobs, sale, BNB)],
        grantKey: [(alice) => alice.grantKey(key)],
        giveSeat: [(alice) => alice.giveSeat(session, 1, key.key)],
        revokeKey: [(alice) => alice.revokeKey(key.key)],
      };
      for (const [name, [denied, next = replacement]] of Object.entries(flows)) {
        const alice = client();
        const codes = [await codeOf(denied(alice)), await codeOf(next(alice))];
        expect([...codes, liar.kept.splice(0).length], name).to.deep.equal(["L2_REJECTED", "NONCE_MOVED", 1]);
      }
      expect(await api.session(other)).to.include({ phase: "waiting" });
    }));

  for (const executes of [true, false]) {
    it(`pays only one wager for five supposedly rejected table joins if the sequencer ${executes ? "hides the used nonce" : "executes the joins later"}`, () =>
      withScene(rules, FUNDS, async (scene) => {
        const { liar, open, client } = await deceived(scene);
        const alice = client();
        liar.executes = executes;
        if (executes) liar.nonce = async () => 0n;
        for (let tables = 0; tables < 5; tables++) {
          expect(await codeOf(alice.joinSession(await open(1), MINE, NEVER))).to.equal("L2_REJECTED");
          liar.executes = false;
        }
        for (const signed of liar.kept) await scene.api.submit([signed]);
        expect(await alice.balance(0)).to.include({ amount: FUNDS - WAGER });
      }));
  }
});
