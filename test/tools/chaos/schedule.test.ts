import { expect } from "chai";
import { readOptions } from "../../../tools/chaos/options";
import {
  ENDPOINTS,
  MAX_UNDONE,
  nameOf,
  scheduleOf,
  type Disturbance,
  type Planned,
} from "../../../tools/chaos/schedule";

type EndpointKind = Extract<Disturbance, { readonly faults: unknown }>["kind"];

/** Type of the disturbances of a kind; several kinds share one type. */
type OfKind<Kind, One = Disturbance> = One extends { readonly kind: infer Own }
  ? Kind extends Own
    ? One
    : never
  : never;

const SERVICES = ["sponsor", "indexer", "keeper", "files", "nostr", "identity", "web"];
const CAST = { relayers: ["one", "two", "three", "four"], sequencer: "sequencer", services: SERVICES };
const LENGTH_MS = 600_000;

describe("Chaos test tool: scheduleOf (fault schedule)", () => {
  const schedule = scheduleOf(7, LENGTH_MS, CAST);
  const textOf = (planned: readonly Planned[]): string => JSON.stringify(planned);
  const ofKind = <Kind extends Disturbance["kind"]>(kind: Kind) =>
    schedule.map(({ disturbance }) => disturbance).filter((one): one is OfKind<Kind> => one.kind === kind);

  it("returns the same schedule for the same seed, and a different one for another seed", () => {
    expect(textOf(scheduleOf(7, LENGTH_MS, CAST))).to.equal(textOf(schedule));
    expect(textOf(scheduleOf(8, LENGTH_MS, CAST))).not.to.equal(textOf(schedule));
  });

  it("returns a prefix of a longer run's schedule for a shorter run", () => {
    const shorter = scheduleOf(7, LENGTH_MS / 2, CAST);
    expect(textOf(schedule.slice(0, shorter.length))).to.equal(textOf(shorter));
    expect(schedule.length).to.be.greaterThan(shorter.length);
  });

  it("orders the faults by time, and keeps them within the run's duration", () => {
    const times = schedule.map(({ atMs }) => atMs);
    expect(times).to.deep.equal([...times].sort((one, other) => one - other));
    expect(Math.min(...times)).to.be.at.least(0);
    expect(Math.max(...times)).to.be.below(LENGTH_MS);
  });

  it("includes every kind of fault, and targets every process, in a ten-minute run", () => {
    const kinds = new Set(schedule.map(({ disturbance }) => disturbance.kind));
    const ofProcesses = ["kill", "halt", "threadCrash", "clockStep", "outage", "cutUpload"];
    const ofChains = ["reorg", "noBlocks", "nodeHalts", "feeSpike", "highMinTip", "invalidBatch", "fullLanes", "flood"];
    const ofEndpoints = ["lie", "slow", "wrongNonce", "lowPrice", "reject", "lateReceipts", "conspiracy"];
    expect([...kinds]).to.have.members([...ofProcesses, ...ofChains, ...ofEndpoints]);
    const readers = SERVICES.slice(0, 4);
    const hit = { kill: SERVICES, lie: readers, wrongNonce: readers, reject: readers, conspiracy: ["sponsor"] };
    for (const kind of Object.keys(hit) as (keyof typeof hit)[]) {
      const victims = new Set(ofKind(kind).map(({ victim }) => victim));
      expect(victims, kind).to.deep.equal(new Set([...CAST.relayers, "sequencer", ...hit[kind]]));
    }
    expect(new Set(schedule.map(({ disturbance }) => nameOf(disturbance).split(" ")[0]))).to.include("reorg");
  });

  it("adds one kill and one pause of the leading sequencer to a two-minute run with a standby, and changes no other fault", () => {
    for (let seed = 0; seed < 20; seed++) {
      const planned = scheduleOf(seed, 120_000, { ...CAST, hasStandby: true });
      const ways = planned.flatMap(({ disturbance }) => (disturbance.kind === "failover" ? [disturbance.by] : []));
      expect(ways).to.deep.equal(["kill", "halt"]);
      const others = planned.filter(({ disturbance }) => disturbance.kind !== "failover");
      expect(textOf(others)).to.equal(textOf(scheduleOf(seed, 120_000, CAST)));
    }
  });

  it("limits the depth of reorgs, and shifts clocks by at most an hour in both directions", () => {
    const depths = ofKind("reorg").map(({ depth }) => depth);
    expect(Math.min(...depths)).to.be.at.least(1);
    expect(Math.max(...depths)).to.be.at.most(MAX_UNDONE);
    const steps = ofKind("clockStep").map(({ byMs }) => byMs);
    expect(Math.min(...steps)).to.be.within(-3_600_000, -1);
    expect(Math.max(...steps)).to.be.within(1, 3_600_000);
  });

  /** Returns the numbers of lying endpoints in the disturbances of a kind. */
  const liarsOf = (kind: EndpointKind): ReadonlySet<number> =>
    new Set(ofKind(kind).map(({ faults }) => faults.filter((own) => own.length > 0).length));

  it("makes only one of three RPC endpoints lie at a time, except on the home chain, where two or all three may collude", () => {
    for (const kind of ["lie", "wrongNonce", "lowPrice"] as const) {
      expect(liarsOf(kind), kind).to.deep.equal(new Set([1]));
    }
    expect(liarsOf("conspiracy")).to.deep.equal(new Set([2, 3]));
    expect(new Set(ofKind("conspiracy").flatMap(({ chains }) => chains))).to.deep.equal(new Set(["home"]));
    expect(ofKind("conspiracy").flatMap(({ faults }) => faults.flat().map((fault) => fault.kind))).to.include(
      "invention",
    );
  });

  it("makes all RPC endpoints reject requests at the same time, either for all methods or for a single one", () => {
    expect(liarsOf("reject")).to.deep.equal(new Set([ENDPOINTS]));
    const rejected = ofKind("reject").flatMap(({ faults }) =>
      faults.flat().map((fault) => ("method" in fault ? fault.method : undefined)),
    );
    expect(new Set(rejected)).to.deep.equal(new Set([undefined, "eth_getLogs", "eth_sendRawTransaction"]));
    expect(ofKind("reject").some(({ chains }) => chains.length === 2)).to.equal(true);
  });

  it("injects RPC faults for the sequencer only on the home chain", () => {
    const ofSequencer = schedule.flatMap(({ disturbance }) =>
      "faults" in disturbance && disturbance.victim === CAST.sequencer ? disturbance.chains : [],
    );
    expect(new Set(ofSequencer)).to.deep.equal(new Set(["home"]));
  });
});

describe("Chaos test tool: readOptions", () => {
  it("defaults to two minutes and a random seed, and parses --minutes and --seed", () => {
    const { minutes, seed } = readOptions([]);
    expect(minutes).to.equal(2);
    expect(seed).to.satisfy(Number.isInteger);
    expect(readOptions(["--minutes", "0.5", "--seed", "12"])).to.deep.equal({ minutes: 0.5, seed: 12, standby: false });
  });

  it("enables a standby sequencer with --standby", () => {
    expect(readOptions(["--standby"]).standby).to.equal(true);
  });

  it("throws for non-numeric or out-of-range values, and for unknown options", () => {
    for (const text of ["0", "-1", "ten", "100000"]) expect(() => readOptions([`--minutes=${text}`])).to.throw(Error);
    for (const text of ["1.5", "0x1", "4294967296"]) expect(() => readOptions([`--seed=${text}`])).to.throw(Error);
    expect(() => readOptions(["--hours"])).to.throw(Error);
  });
});
