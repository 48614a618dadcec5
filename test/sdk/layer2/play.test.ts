import { expect } from "chai";
import { ZeroAddress, ZeroHash, hexlify, keccak256, type Provider } from "ethers";
import type { RulesResult, RulesCall } from "../../../protocol/layer2/transition/rulesCall";
import { placedAt } from "../../../protocol/layer2/transactions/transactions";
import { systemClock } from "../../../runtime/systemClock";
import { RETENTION_MS } from "../../../relayer/layer2/sequencer/batches/freeLeaves";
import type { SdkError } from "../../../sdk/errors";
import { Layer2 } from "../../../sdk/layer2/layer2";
import { NO_STAKES } from "../../../relayer/layer2/sequencer/quotas/stakes";
import type { LeafNamed } from "../../../sdk/layer2/sequencerApi";
import { codeOf } from "../../support/failures";
import { NEVER, OPEN_TABLE } from "../../support/layer2/ledger";
import { VENUE, walletOf, withScene } from "../../support/scenes/layer2Scene";
import { accountOf, balanceOf, now, player } from "../../support/layer2/sequencer";
import { until } from "../../support/until";

const TERMS = {
  stake: 100n,
  players: 2,
  moveSeconds: 3_600,
  lifeSeconds: 360_000,
  setup: new Uint8Array(),
  startBy: now() + 86_400n,
};
const ID = 7n << 128n;
const FUNDS = 1_000n;

/** Any move, and a missed deadline, end the game: player 1 has won. */
function rules(call: RulesCall): RulesResult {
  if (call.call === "outcome") return { over: call.state[0] === 2, shareBps: [0n, 10_000n] };
  return { state: Uint8Array.of(call.call === "start" ? 1 : 2) };
}

describe("L2Account and Layer2: games and items with a sequencer", () => {
  it("throws TERMS_CHANGED instead of signing if the game, rules, rake, asset, item or receiver is not the expected one", () =>
    withScene(rules, FUNDS, async ({ api, chain, account, game }) => {
      const alice = await account(0);
      const bob = await account(1);
      chain.enqueue({ kind: "ListItem", market: 0, id: ID, asset: 0, royaltyBps: 0, feeBps: 250 });
      for (const kind of ["ItemDeposit", "Allow"] as const) {
        chain.enqueue({ kind, to: player(0).address, account: accountOf(0), id: ID, amount: 5n });
      }
      await until("Alice has both items", async () => (await alice.items()).leaves.length === 2);
      const [item, allowance] = (await alice.items()).leaves as [LeafNamed<"Item">, LeafNamed<"Allowance">];
      const { session } = await alice.openSession(balanceOf(0), { ...TERMS, game, item });
      const receiver = walletOf(1).address;
      const stranger = walletOf(2).address;
      const games = [{ gameId: 666n }, { rules: stranger }, { rakeBps: 1_000 }, { asset: 1 }].map((other) => ({
        ...game,
        ...other,
      }));
      const calls = [
        ...games.map((other) => bob.joinSession({ ...session, game: other }, balanceOf(1), NEVER)),
        ...games.map((other) => bob.openSession(balanceOf(1), { ...TERMS, game: other })),
        bob.joinSession({ ...session, items: [] }, balanceOf(1), NEVER),
        alice.transfer(balanceOf(0), balanceOf(1), 1n, { receiver: stranger, asset: 0 }),
        alice.transfer(balanceOf(0), balanceOf(1), 1n, { receiver, asset: 1 }),
        alice.transferToNew(balanceOf(0), stranger, 1n, 1),
        alice.mintItem(allowance, { index: accountOf(1), owner: stranger }, 1n),
        alice.transferItem(item, { index: accountOf(1), owner: stranger }, 1n),
        alice.burnItem({ ...item, id: 8n }, 1n),
      ];
      expect(await Promise.all(calls.map(codeOf))).to.deep.equal(calls.map(() => "TERMS_CHANGED"));
      await bob.joinSession((await api.session(session))!, balanceOf(1), NEVER);

      const [market] = (await api.marketsOf(ID)) as [LeafNamed<"Market">];
      const offer = { amount: 5n, price: 30n, until: NEVER };
      expect(await codeOf(alice.offerItem(item, { ...market, feeBps: 0 }, balanceOf(0), offer))).to.equal(
        "TERMS_CHANGED",
      );
      await alice.offerItem(item, market, balanceOf(0), offer);
      const [offered] = (await api.offersOf(ID)).leaves as [LeafNamed<"Item">];
      await bob.buyItem(offered, { ...offered.offer!, validUntil: NEVER }, { index: balanceOf(1), asset: 0 });
      expect((await api.offersOf(ID)).leaves).to.deep.equal([]);
      expect((await bob.items()).leaves).to.deep.equal([{ ...item, account: accountOf(1) }]);
      expect((await alice.items()).leaves).to.deep.equal([allowance]);
    }));

  it("gives a finished table's index to a new table after an hour, and throws TERMS_CHANGED for a move meant for the old table", () => {
    let skipped = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + skipped };
    return withScene(
      rules,
      FUNDS,
      async ({ api, chain, account, game }) => {
        const alice = await account(0);
        const bob = await account(1);
        const open = () => alice.openSession(balanceOf(0), { ...TERMS, game });
        const { session: first } = await open();
        await bob.joinSession(first, balanceOf(1), NEVER);
        await bob.play(first, 1, Uint8Array.of(1));
        await bob.settle(first);
        expect((await open()).session.index).to.equal(first.index + 1);
        expect(await api.finished(first)).to.include({ state: "0x02" });

        skipped = RETENTION_MS;
        const signed = await alice.signOnly({
          kind: "SessionOpen",
          balance: balanceOf(0),
          game: game.index,
          ...OPEN_TABLE,
          ...TERMS,
        });
        const { session: second, hash, batch } = await open();
        expect([second.index, hash]).to.deep.equal([first.index, keccak256(signed)]);
        expect([await api.session(first), await api.finished(first)]).to.deep.equal([undefined, undefined]);
        await bob.joinSession(second, balanceOf(1), NEVER);
        expect(await codeOf(bob.play(first, 1, Uint8Array.of(1)))).to.equal("TERMS_CHANGED");
        await bob.play(second, 1, Uint8Array.of(1));
        await until("the batch is posted", () => chain.latest.batch.number >= batch);
        const bodies = chain.batches[Number(batch)]?.sealed?.segments.map(({ body }) => hexlify(body));
        expect(bodies?.join()).to.contain(hexlify(placedAt(first.index, signed)).slice(2));
      },
      { clock },
    );
  });

  it("lets only a staker delegate its free transaction quota, and no more than 100% of it", () => {
    const stakes = {
      ...NO_STAKES,
      hasGame: async () => true,
      readShare: async (owner: string) => Number(owner === hexlify(player(0).address)),
    };
    const provider = { call: async () => ZeroHash, getNetwork: async () => VENUE } as unknown as Provider;
    return withScene(
      rules,
      FUNDS,
      async ({ baseUrl }) => {
        const layer2 = await Layer2.connect(VENUE.rollup, baseUrl, provider, fetch);
        const loan = { borrower: ZeroAddress, gameId: 1n, shareBps: 6_000, until: now() + 3_600n };
        const rejection = (sent: Promise<void>) => sent.catch(({ context }: SdkError) => context.error);
        expect(await rejection(layer2.lend(walletOf(1), loan))).to.equal("LOAN_REJECTED");
        await layer2.lend(walletOf(0), loan);
        // Only 4,000 are left.
        expect(await rejection(layer2.lend(walletOf(0), { ...loan, gameId: 2n }))).to.equal("LOAN_REJECTED");
      },
      { stakes },
    );
  });

  it("extends a move deadline by the length of an outage, and pays the winner automatically once it is missed", () =>
    withScene(rules, FUNDS, async ({ api, chain, account, game }) => {
      const alice = await account(0);
      const bob = await account(1);
      const { session } = await alice.openSession(balanceOf(0), { ...TERMS, game });
      await bob.joinSession(session, balanceOf(1), NEVER);
      const { deadline } = (await api.session(session))!;
      const startBy = deadline + 9_000n;
      const { session: stale, batch } = await bob.openSession(balanceOf(1), { ...TERMS, game, startBy });
      await until("the session's batch is posted", () => chain.latest.batch.number >= batch);
      chain.halt = { from: deadline - 1_000n, to: deadline + 9_000n, before: 0n };
      chain.ahead = 12_000n;
      await until(
        "the deadline is extended by the outage",
        async () => (await api.session(session))?.deadline === deadline + 10_000n,
      );
      // The refund shows that the sequencer serves again, in time for the deadline.
      chain.ahead = 12_602n;
      await until("the stale session is removed", async () => (await api.session(stale)) === undefined);
      // An open batch would be too old after the jump, and its recovery is an outage.
      await until("all batches are sealed and posted", async () => {
        const { pending, posted } = await api.info();
        return pending.time === undefined && posted === pending.batch - 1n;
      });
      chain.ahead = 13_602n;
      await until("the session is finished", async () => (await api.finished(session)) !== undefined);
      expect(await bob.balance(0)).to.include({ amount: FUNDS + 100n });
    }));
});
