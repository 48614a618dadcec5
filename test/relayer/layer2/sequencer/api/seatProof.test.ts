import { expect } from "chai";
import { hexlify, keccak256 } from "ethers";
import { SEAT_PROOF_HEADER, seatProofText } from "../../../../../protocol/api/seats";
import { seatSubject } from "../../../../../relayer/layer2/sequencer/api/seatLane";
import { SequencerApi, type Receipt } from "../../../../../sdk/layer2/sequencerApi";
import { sessionContext } from "../../../../../sdk/layer2/terms";
import { balanceOf, now } from "../../../../support/layer2/sequencer";
import { walletOf } from "../../../../support/scenes/layer2Scene";
import { startPlaySite } from "../../../../support/scenes/playScene";
import { signTextAs, withSeats, type SeatScene } from "../../../../support/scenes/seatScene";
import { until } from "../../../../support/until";

/** Opens a table, and returns player 1's signed transaction to join it. */
async function signedJoin(seats: SeatScene) {
  const session = await seats.open();
  const join = { session: session.index, balance: balanceOf(1), item: 0, validUntil: now() + 600n };
  const account = await seats.scene.account(1);
  const signed = await account.signOnly({ kind: "SessionJoin", ...join }, sessionContext(session));
  return { session, signed, proofBy: (who: number) => signTextAs(who, seatProofText(keccak256(signed))) };
}

async function submit(origin: string, signed: Uint8Array, proof?: string): Promise<Receipt> {
  const [result] = await new SequencerApi(origin, fetch).submit([signed], proof);
  expect(result).to.have.property("status");
  return result as Receipt;
}

/** Returns a test during which no batch is posted, so that no proof expires. */
const whileUnposted = (test: (seats: SeatScene) => Promise<void>) =>
  withSeats(async (seats) => {
    let resume = (): void => undefined;
    seats.scene.chain.held = new Promise((resolve) => {
      resume = resolve;
    });
    await test(seats).finally(resume);
  });

describe("Sequencer API: issuing a seat token (priority access) to a player who joins a table and signs a token request", () => {
  it(
    "returns the table and a token for the request's signer with the join's receipt, also when the request is retried",
    whileUnposted(async (seats) => {
      const { session, signed, proofBy } = await signedJoin(seats);
      const subject = seatSubject(session.index, session.opening, Buffer.from(walletOf(1).address.slice(2), "hex"));
      for (let attempt = 0; attempt < 2; attempt++) {
        const { seat } = await submit(seats.origin, signed, await proofBy(1));
        expect(seats.tokens.subjectOf(seat?.token ?? "")).to.equal(subject);
        expect(seat?.session).to.include({ opening: session.opening, phase: "running" });
      }
    }),
  );

  it(
    "includes no token if an attacker front-runs another player's join transaction [SEAT-1]",
    whileUnposted(async (seats) => {
      const { signed, proofBy } = await signedJoin(seats);
      const forOtherTransaction = await signTextAs(1, seatProofText(keccak256("0x")));
      const ownSignature = hexlify(signed.subarray(-64));
      for (const proof of [undefined, await proofBy(2), forOtherTransaction, ownSignature]) {
        expect(await submit(seats.origin, signed, proof)).to.not.have.property("seat");
      }
    }),
  );

  it(
    "issues no token once the join is posted to L1, so that a leaked token request is useless at a later table",
    withSeats(async (seats) => {
      const { signed, proofBy } = await signedJoin(seats);
      const { batch } = await submit(seats.origin, signed);
      await until(`batch ${batch} is posted`, () => seats.scene.sequencer.progress.posted >= batch);
      expect(await submit(seats.origin, signed, await proofBy(1))).to.not.have.property("seat");
    }),
  );

  it(
    "still returns the receipt, without a token, if issuing the token fails",
    whileUnposted(async (seats) => {
      const { signed, proofBy } = await signedJoin(seats);
      seats.tokens.issue = () => expect.fail("no token can be issued");
      expect(await submit(seats.origin, signed, await proofBy(1))).to.not.have.property("seat");
    }),
  );

  it(
    "includes no token if a site's web server forwards the request, because such a site does not support seat tokens",
    whileUnposted(async (seats) => {
      const { signed, proofBy } = await signedJoin(seats);
      const web = await startPlaySite(seats.scene, { sequencer: seats.origin, ownsSequencer: true });
      try {
        expect(await submit(web.server.origin, signed, await proofBy(1))).to.not.have.property("seat");
        for (const origin of [web.server.origin, seats.origin]) {
          const { headers } = await fetch(`${origin}/rollup/transactions`, { method: "OPTIONS" });
          expect(headers.get("access-control-allow-headers")).to.contain(SEAT_PROOF_HEADER);
        }
      } finally {
        await web.close();
      }
    }),
  );

  it(
    "responds with BAD_REQUEST and does not execute the join if the token request is malformed",
    withSeats(async (seats) => {
      const { session, signed } = await signedJoin(seats);
      const body = JSON.stringify({ transactions: [hexlify(signed)] });
      const headers = { [SEAT_PROOF_HEADER]: "0x12" };
      const response = await fetch(`${seats.origin}/rollup/transactions`, { method: "POST", headers, body });
      expect(await response.json()).to.include({ error: "BAD_REQUEST" });
      expect(await seats.scene.api.session(session)).to.include({ phase: "waiting" });
    }),
  );
});
