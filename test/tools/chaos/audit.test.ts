import { readFileSync, readdirSync } from "node:fs";
import { expect } from "chai";
import { hexlify, keccak256 } from "ethers";
import type { Message } from "../../../protocol/crosschain/message";
import { encodeTransaction, type Transaction } from "../../../protocol/layer2/transactions/transactions";
import { FREE_SEAT, RUNNING, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { auditLane, type LaneFacts } from "../../../tools/chaos/audit/lane";
import { auditLedger, type LedgerFacts } from "../../../tools/chaos/audit/ledger";
import { MESSAGES, auditProcesses, type ProcessFacts } from "../../../tools/chaos/audit/processes";
import { bnbIn, hashesOf } from "../../../tools/chaos/audit/readLedger";
import { auditSignatures, type SigningFacts } from "../../../tools/chaos/audit/signatures";
import { auditToken, type TokenFacts } from "../../../tools/chaos/audit/token";

const SENDER = "0x1000000000000000000000000000000000000001";
const RECEIVER = "0x2000000000000000000000000000000000000002";
const SUCCEEDED = 2n;
const FAILED = 3n;
const FAILED_FINAL = 4n;

const messageOf = (seq: bigint): Message => ({
  seq,
  sender: SENDER,
  recipient: RECEIVER,
  gasLimit: 200_000n,
  deadline: 0n,
  reclaimable: false,
  payload: `0x0${seq}`,
});
const idOf = (seq: bigint): string => `id ${seq}`;

/** Three messages in two deliveries; the second one failed. */
const LANE: LaneFacts = {
  name: "lane",
  sent: [1n, 2n, 3n].map((seq) => {
    const { sender, recipient, payload } = messageOf(seq);
    return { seq, id: idOf(seq), sender, recipient, payload, status: seq === 2n ? FAILED : SUCCEEDED };
  }),
  delivered: [
    { first: 1n, last: 2n, failures: 2n, messages: [messageOf(1n), messageOf(2n)] },
    { first: 3n, last: 3n, failures: 0n, messages: [messageOf(3n)] },
  ],
  results: [
    { first: 1n, last: 2n, failures: 2n },
    { first: 3n, last: 3n, failures: 0n },
  ],
  outSeq: 3n,
  inSeq: 3n,
  ackSeq: 3n,
  executions: new Map([
    [idOf(1n), 1n],
    [idOf(2n), 0n],
  ]),
};

const lane = (change: Partial<LaneFacts>): readonly string[] => auditLane({ ...LANE, ...change });
const [firstDelivery, lastDelivery] = LANE.delivered as [(typeof LANE.delivered)[0], (typeof LANE.delivered)[0]];

describe("Chaos test checks: auditLane", () => {
  it("reports nothing if each message was executed once, in order and unchanged", () => {
    expect(auditLane(LANE)).to.deep.equal([]);
  });

  it("reports nothing if a delivery repeats messages from an earlier delivery", () => {
    const again = { ...lastDelivery, messages: [messageOf(2n), messageOf(3n)] };
    expect(lane({ delivered: [firstDelivery, again] })).to.deep.equal([]);
  });

  it("reports a message that was not logged, not executed or not acknowledged", () => {
    expect(lane({ delivered: [firstDelivery] })).to.include("lane: message 3 was never executed");
    expect(lane({ results: LANE.results.slice(0, 1) })).to.include("lane: the result of message 3 was never recorded");
    expect(lane({ inSeq: 2n })).to.include("lane: 3 sent, 2 executed");
    expect(lane({ ackSeq: 2n })).to.include("lane: 3 sent, 2 acknowledged");
    expect(lane({ sent: LANE.sent.slice(0, 2) })).to.include("lane: 2 logs of 3 messages");
  });

  it("reports a message that was executed twice, or executed without having been sent", () => {
    const twice = lane({ delivered: [firstDelivery, firstDelivery, lastDelivery] });
    expect(twice).to.include("lane: message 1 was executed twice");
    expect(lane({ executions: new Map([[idOf(1n), 2n]]) })).to.include("lane: the receiver took message 1 2 times");
    expect(lane({ executions: new Map([[idOf(1n), 0n]]) })).to.include("lane: the receiver took message 1 0 times");
    const invented = { first: 4n, last: 4n, failures: 0n, messages: [messageOf(4n)] };
    expect(lane({ delivered: [...LANE.delivered, invented] })).to.include(
      "lane: message 4 was executed and never sent",
    );
  });

  it("reports a message that was altered or executed out of order", () => {
    const changed = { ...lastDelivery, messages: [{ ...messageOf(3n), payload: "0xff" }] };
    const found = lane({ delivered: [firstDelivery, changed] });
    expect(found).to.deep.equal(["lane: message 3 was executed otherwise than it was sent"]);
    const backwards = { ...firstDelivery, messages: [messageOf(2n), messageOf(1n)] };
    expect(lane({ delivered: [backwards, lastDelivery] })).to.include("lane: message 2 was executed as 1");
  });

  it("reports an acknowledgment or source status that does not match the message's actual outcome", () => {
    const [first, last] = LANE.results as [(typeof LANE.results)[0], (typeof LANE.results)[0]];
    const told = lane({ results: [{ ...first, failures: 0n }, last] });
    expect(told).to.include("lane: the result of message 2 is another one than it had");
    const sent = LANE.sent.map((one) => ({ ...one, status: FAILED_FINAL }));
    expect(lane({ sent })).to.include("lane: message 1 has status 4");
  });
});

const TOKEN: TokenFacts = {
  symbol: "GOLD",
  created: 100n,
  supplies: [60n, 40n],
  transfers: [
    { id: "a", amount: 40n, failed: false },
    { id: "b", amount: 5n, failed: true },
  ],
  received: [{ id: "a", amount: 40n }],
  reclaimed: [{ id: "b", amount: 5n }],
};

describe("Chaos test checks: auditToken", () => {
  const token = (change: Partial<TokenFacts>): readonly string[] => auditToken({ ...TOKEN, ...change });

  it("reports nothing if every bridge transfer was received or refunded exactly once", () => {
    expect(auditToken(TOKEN)).to.deep.equal([]);
  });

  it("reports a changed total supply, and transfers that are lost, duplicated, never sent, or both received and refunded", () => {
    expect(token({ supplies: [60n, 41n] })).to.deep.equal(["GOLD: 101 of 100 are left over both chains"]);
    expect(token({ received: [] })).to.deep.equal(["GOLD: 40 of a, and 0 came"]);
    expect(token({ received: [...TOKEN.received, ...TOKEN.received] })).to.include("GOLD: a was received twice");
    expect(token({ reclaimed: [...TOKEN.reclaimed, ...TOKEN.received] })).to.include(
      "GOLD: a was both received and reclaimed",
    );
    expect(token({ received: [...TOKEN.received, { id: "c", amount: 1n }] })).to.include(
      "GOLD: c came and was never sent",
    );
  });
});

const LEDGER: LedgerFacts = {
  acknowledged: ["x", "y"],
  batches: [
    { number: 1n, isValid: true, transactions: [{ hash: "x", applied: true }] },
    { number: 2n, isValid: true, transactions: [{ hash: "y", applied: true }] },
  ],
  duels: [{ table: 6, batch: 2n, late: undefined }],
  differentLeaves: [],
  queueLength: 3n,
  queue: 3n,
  held: 70n,
  balance: 70n,
  owed: 0n,
  inLeaves: 70n,
  paidIn: 100n,
  paidOut: 30n,
  provenInvalid: ["lie"],
  forged: ["lie"],
  certified: ["two"],
  canonical: ["one", "two"],
};

describe("Chaos test checks: auditLedger (rollup)", () => {
  const ledger = (change: Partial<LedgerFacts>): readonly string[] => auditLedger({ ...LEDGER, ...change });

  it("reports nothing if all accepted transactions were posted and the vault's funds match the L2 balances", () => {
    expect(auditLedger(LEDGER)).to.deep.equal([]);
  });

  it("reports a transaction that the sequencer accepted but that is in no batch, is posted twice, or fails when replayed", () => {
    const [first, last] = LEDGER.batches as [(typeof LEDGER.batches)[0], (typeof LEDGER.batches)[0]];
    const missing = ledger({ batches: [first] });
    expect(missing).to.deep.equal(["transaction y was acknowledged and is in no batch"]);
    const doubled = ledger({
      batches: [first, { ...last, transactions: [...last.transactions, ...first.transactions] }],
    });
    expect(doubled).to.deep.equal(["transaction x was posted 2 times"]);
    const void_ = ledger({ batches: [first, { ...last, transactions: [{ hash: "y", applied: false }] }] });
    expect(void_).to.deep.equal(["transaction y in batch 2 does not apply"]);
  });

  it("reports a diverging sequencer state, an invalid batch, and an unprocessed L1 queue entry", () => {
    expect(ledger({ differentLeaves: [4, 9] })).to.deep.equal(["the sequencer has 2 leaves otherwise: 4,9"]);
    const [first] = LEDGER.batches as [(typeof LEDGER.batches)[0]];
    const untrue = ledger({ acknowledged: ["x"], batches: [{ ...first, isValid: false }] });
    expect(untrue).to.deep.equal(["batch 1 on layer 1 is false"]);
    expect(ledger({ queue: 2n })).to.deep.equal(["2 of 3 entries were consumed"]);
  });

  it("reports a player who moved in time but still lost by timeout", () => {
    const lost = ledger({ duels: [{ table: 6, batch: 2n, late: 0 }] });
    expect(lost).to.deep.equal(["player 0 moved in time, and lost table 6 in batch 2"]);
  });

  it("reports a mismatch between the vault's balance, the L2 balances and the total deposits and withdrawals", () => {
    expect(ledger({ inLeaves: 71n })).to.have.length(1);
    expect(ledger({ paidOut: 31n })).to.have.length(1);
    expect(ledger({ balance: 69n })).to.have.length(1);
  });

  it("reports a certified invalid batch, an unchallenged forged batch, and a fraud proof against a valid batch", () => {
    expect(ledger({ certified: ["lie"] })).to.deep.equal(["batch lie is certified and proven false"]);
    expect(ledger({ canonical: ["one", "lie"], provenInvalid: [] })).to.deep.equal([
      "the forged batch lie still stands",
    ]);
    expect(ledger({ forged: [] })).to.deep.equal(["batch lie was proven false, and nobody forged it"]);
  });

  it("identifies each transaction in posted batch data by the keccak256 hash of its signed bytes, as receipts do", () => {
    const transfer = (to: number): Transaction => ({ kind: "Transfer", from: 2, to, amount: 1_000n });
    const signed = [4, 6].map((to) =>
      Uint8Array.from([...encodeTransaction(transfer(to)), ...new Uint8Array(64).fill(to)]),
    );
    const body = Uint8Array.from([0, ...signed.flatMap((bytes) => [...bytes])]);
    expect(hashesOf(body).map(({ hash }) => hash)).to.deep.equal(signed.map((bytes) => keccak256(hexlify(bytes))));
  });

  it("sums the BNB in balances, wagers, fees and pending withdrawals, but not in paid withdrawals", () => {
    const nobody = new Uint8Array(20);
    const game = {
      kind: "Game",
      gameId: 1n,
      rules: nobody,
      asset: 0,
      rakeBps: 0,
      callGas: 1_000_000,
      fees: 7n,
      retired: 0,
    } as const;
    const times = {
      moveSeconds: 1,
      lifeSeconds: 1,
      deadline: 0n,
      endsBy: 0n,
      items: [],
      startBy: 0n,
      extensions: 0,
      guests: new Uint8Array(),
      opening: 0n,
    };
    const seats = { stake: 10n, players: 2, joined: 2, seats: [3, 4].map((balance) => ({ ...FREE_SEAT, balance })) };
    const exit = {
      kind: "Exit",
      owner: nobody,
      asset: 0,
      receiver: nobody,
      fee: 0n,
      fillDeadline: 0n,
      account: 5,
      nonce: 0n,
    } as const;
    const session: Leaf = { kind: "Session", game: 1, phase: RUNNING, state: new Uint8Array(), ...times, ...seats };
    const leaves: readonly (Leaf | undefined)[] = [
      undefined,
      game,
      session,
      { kind: "Balance", account: 5, asset: 0, amount: 100n },
      { kind: "Balance", account: 5, asset: 1, amount: 1_000n },
      { ...exit, amount: 3n },
      { ...exit, amount: 4n },
      { kind: "FeeExit", gameId: 1n, asset: 0, amount: 2n },
    ];
    expect(bnbIn(leaves, new Set([6]))).to.equal(7n + 20n + 100n + 3n + 2n);
  });
});

describe("Chaos test checks: auditSignatures", () => {
  const signatures = (change: Partial<SigningFacts>): readonly string[] =>
    auditSignatures({
      rows: [],
      headers: [],
      accumulators: new Set(["acc", "results"]),
      invalidBatches: [],
      ...change,
    });
  const row = (operator: string, signer: string, subject: string, content: string) => ({
    operator,
    signer,
    subject,
    content,
  });

  it("reports nothing if all validators signed the same content, even if several relayers store a signature", () => {
    const rows = [row("one", "A", "block 1", "x"), row("two", "A", "block 1", "x"), row("two", "B", "block 1", "x")];
    const headers = [{ operator: "one", signer: "A", acc: "acc", resAcc: "results" }];
    expect(signatures({ rows, headers, invalidBatches: ["lie"] })).to.deep.equal([]);
  });

  it("reports equivocation, validators that disagree, and a certificate for an invalid batch", () => {
    const two = [row("one", "A", "block 1", "x"), row("two", "A", "block 1", "y")];
    expect(signatures({ rows: two })).to.include("A signed two contents of block 1 (two)");
    const differ = [row("one", "A", "block 1", "x"), row("two", "B", "block 1", "y")];
    expect(signatures({ rows: differ })).to.deep.equal(["signers disagree about block 1"]);
    const certified = [row("one", "A", "batch 1", "lie")];
    expect(signatures({ rows: certified, invalidBatches: ["lie"] })).to.deep.equal(["A certified the false batch lie"]);
  });

  it("reports a signed lane header whose message or acknowledgment hash never existed on a gateway", () => {
    const header = { operator: "one", signer: "A", acc: "acc", resAcc: "results" };
    for (const change of [{ acc: "invented" }, { resAcc: "invented" }]) {
      expect(signatures({ headers: [{ ...header, ...change }] })).to.deep.equal([
        "A signed invented, which no gateway ever had (one)",
      ]);
    }
  });
});

describe("Chaos test checks: auditProcesses", () => {
  const QUIET: ProcessFacts = { deaths: [], errors: new Map(), open: [], suffered: new Map(), invalidBatches: 0 };

  it("looks only for log messages that really occur in the relayer's source code", () => {
    const files = ["relayer", "runtime"].flatMap((top) =>
      readdirSync(top, { recursive: true }).map((file) => `${top}/${file}`),
    );
    const source = files
      .filter((file) => file.endsWith(".ts"))
      .map((file) => readFileSync(file, "utf8"))
      .join("\n");
    for (const message of Object.values(MESSAGES)) expect(source).to.contain(`"${message}"`);
  });

  const processes = (change: Partial<ProcessFacts>): readonly string[] => auditProcesses({ ...QUIET, ...change });

  it("tolerates a thread-ended error only in a process in which a thread crash was injected", () => {
    const line = (name: string): string => `${name}: layer 2 thread ended, replacing it ThreadEnded`;
    const errors = new Map(["sequencer", "operator-1"].map((name) => [line(name), 1]));
    const suffered = new Map([["sequencer", new Set(["threadCrash"] as const)]]);
    expect(processes({ errors, suffered })).to.deep.equal([`unexplained, 1 times: ${line("operator-1")}`]);
  });

  it("tolerates a failed identity service request only if a fault was injected into the file server", () => {
    const errors = new Map([["identity: request failed SERVER_UNAVAILABLE", 1]]);
    const found = (name: string) => processes({ errors, suffered: new Map([[name, new Set(["kill"] as const)]]) });
    expect([found("files").length, found("identity").length]).to.deep.equal([0, 1]);
  });

  it("tolerates a relayer's stuck-lane error only if the test run deliberately blocked message deliveries", () => {
    const errors = new Map([[`operator-1: ${MESSAGES.laneStuck}`, 1]]);
    const found = (kind: "fullLanes" | "kill") =>
      processes({ errors, suffered: new Map([["operator-1", new Set([kind])]]) });
    expect([found("fullLanes").length, found("kill").length]).to.deep.equal([0, 1]);
  });

  it("tolerates the sequencer's POSTING_REJECTED error only if an invalid batch was injected", () => {
    expect(auditProcesses(QUIET)).to.deep.equal([]);
    const errors = new Map([["sequencer: part failed, retrying POSTING_REJECTED", 1]]);
    expect(processes({ errors, invalidBatches: 1 })).to.deep.equal([]);
    expect(processes({ errors })).to.have.lengthOf(1);
  });

  it("tolerates POSTING_REJECTED from both the leader and the standby sequencer, but from no other process", () => {
    const found = (name: string, invalidBatches: number) =>
      processes({ errors: new Map([[`${name}: ${MESSAGES.failed} POSTING_REJECTED`, 1]]), invalidBatches }).length;
    expect([found("sequencer-1", 1), found("sequencer-2", 1)]).to.deep.equal([0, 0]);
    expect([found("sequencer-2", 0), found("operator-1", 1)]).to.deep.equal([1, 1]);
  });

  it("tolerates an error only if a matching fault was injected into the process that logged it", () => {
    const said = "part failed, retrying PROOF_INVALID";
    const errors = new Map([[`operator-1: ${said}`, 3]]);
    expect(processes({ errors, suffered: new Map([["operator-1", new Set(["lie"] as const)]]) })).to.deep.equal([]);
    const unexplained = [`unexplained, 3 times: operator-1: ${said}`];
    expect(processes({ errors, suffered: new Map([["operator-1", new Set(["kill"] as const)]]) })).to.deep.equal(
      unexplained,
    );
    expect(processes({ errors, suffered: new Map([["operator-2", new Set(["lie"] as const)]]) })).to.deep.equal(
      unexplained,
    );
  });

  it("reports an unexpected process exit, a signing conflict, and a transaction that never settled", () => {
    const deaths = ["sequencer"];
    expect(processes({ deaths, invalidBatches: 1 })).to.deep.equal(["sequencer ended by itself"]);
    const errors = new Map([
      ["operator-1: header not signed: conflicts with an earlier signature SIGNING_CONFLICT", 2],
    ]);
    expect(processes({ errors })).to.deep.equal([
      "unexplained, 2 times: operator-1: header not signed: conflicts with an earlier signature SIGNING_CONFLICT",
    ]);
    expect(processes({ open: ["operator-1 31337 key"] })).to.deep.equal([
      "a transaction was never settled: operator-1 31337 key",
    ]);
  });
});
