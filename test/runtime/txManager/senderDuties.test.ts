import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { orAborted } from "../../../runtime/async/abort";
import { RelayerError } from "../../../runtime/errors";
import type { Clock } from "../../../runtime/ports";
import { SenderDuties, dutyFailureOf, type Obstacle } from "../../../runtime/txManager/senderDuties";
import type { SenderStatus } from "../../../runtime/txManager/senderLease";

const standby = (holder: string, changes: Partial<SenderStatus> = {}): SenderStatus => ({
  holder,
  roles: "deliverer",
  failing: [],
  block: undefined,
  handOvers: 0,
  ...changes,
});

const hang = (): Promise<never> => new Promise(() => undefined);

/** The duties of one process, on a clock that moves only in `pass`. */
class Scene implements Clock {
  readonly duties = new SenderDuties(this);
  readonly stopping = new AbortController();
  obstacle: Obstacle | undefined;
  private time = 0;
  private sleepers: { readonly until: number; readonly wake: () => void }[] = [];

  now = (): number => this.time;
  monotonic = (): number => this.time;

  sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
    return orAborted(new Promise((wake) => this.sleepers.push({ until: this.time + milliseconds, wake })), signal);
  }

  /** Lets time pass, and calls `each` once a second. Returns every duty that was overdue at some point. */
  async pass(seconds: number, each: (second: number) => unknown = () => undefined): Promise<readonly string[]> {
    const overdue = new Set<string>();
    for (let second = 0; second < seconds; second++) {
      await each(second);
      await setImmediate();
      this.time += 1_000;
      for (const { until, wake } of this.sleepers) if (until <= this.time) wake();
      this.sleepers = this.sleepers.filter(({ until }) => until > this.time);
      await setImmediate();
      await this.duties.update(async () => this.obstacle, this.stopping.signal);
      for (const duty of this.duties.overdue) overdue.add(duty);
    }
    return [...overdue];
  }

  step(failure?: string, loop = "watchtower"): void {
    this.duties.reportStep({ kind: "began", loop });
    this.duties.reportStep({ kind: "ended", loop, failure });
  }

  send(name: string, send: () => Promise<unknown>): void {
    this.duties.sending(name, send, this.stopping.signal).catch(() => undefined);
  }
}

describe("SenderDuties", () => {
  let scene: Scene;
  let duties: SenderDuties;
  const startProbes = (): void => void duties.run(scene.stopping.signal);

  beforeEach(() => {
    scene = new Scene();
    duties = scene.duties;
  });
  afterEach(() => scene.stopping.abort());

  for (const obstacle of ["sign", "broadcast", "mine"] as const) {
    it(`reports ${obstacle} as overdue once a transaction has waited for it for 15 seconds`, async () => {
      scene.obstacle = obstacle;
      scene.send("a", hang);
      expect(await scene.pass(14)).to.deep.equal([]);
      expect(await scene.pass(1)).to.deep.equal([obstacle]);
    });
  }

  for (const obstacle of ["price", "funds"] as const) {
    it(`reports nothing while a step's transaction waits for ${obstacle}, nor directly afterwards`, async () => {
      scene.obstacle = obstacle;
      duties.reportStep({ kind: "began", loop: "deliverer" });
      scene.send("a", hang);
      expect(await scene.pass(59)).to.deep.equal([]);
      scene.obstacle = "mine";
      expect(await scene.pass(9)).to.deep.equal([]);
    });
  }

  for (const obstacle of ["price", "funds"] as const) {
    it(`reports the wait for ${obstacle} without a gap until it ends, so that the sequencer cannot miss it`, async () => {
      scene.obstacle = obstacle;
      scene.send("a", hang);
      await scene.pass(5);
      const waiting: boolean[] = [];
      await scene.pass(20, () => waiting.push(duties.isWaiting));
      expect(waiting).not.to.include(false);
      scene.obstacle = "mine";
      expect(await scene.pass(15)).to.deep.equal(["mine"]);
      expect(duties.isWaiting).to.equal(false);
    });
  }

  it("reports nothing for steps that keep failing for lack of funds", async () => {
    const unfunded = dutyFailureOf(new RelayerError("INSUFFICIENT_BALANCE", "The balance is too low."));
    expect(await scene.pass(60, () => scene.step(unfunded))).to.deep.equal([]);
  });

  it("reports work as overdue if one loop keeps failing while another succeeds", async () => {
    const steps = (): void => {
      scene.step("no logs");
      scene.step(undefined, "deliverer");
    };
    expect(await scene.pass(14, steps)).to.deep.equal([]);
    expect(await scene.pass(2, steps)).to.deep.equal(["work"]);
  });

  it("reports work as overdue if a loop fails at each of its rare attempts, but not after a single failure", async () => {
    scene.step("no logs");
    expect(await scene.pass(200)).to.deep.equal([]);
    expect(await scene.pass(62, (second) => second % 60 === 0 && scene.step("no logs"))).to.deep.equal(["work"]);
  });

  it("gives a step two more minutes while transactions are being mined, and then reports work as overdue", async () => {
    duties.reportStep({ kind: "began", loop: "sponsor exits" });
    const mine = (second: number): void => scene.send(`${second}`, async () => undefined);
    expect(await scene.pass(134, mine)).to.deep.equal([]);
    expect(await scene.pass(1, mine)).to.deep.equal(["work"]);
  });

  it("gives a step that reports a long computation two more minutes, but not the loop's next step", async () => {
    duties.reportStep({ kind: "began", loop: "challenger" });
    duties.reportStep({ kind: "computing", loop: "challenger" });
    expect(await scene.pass(134)).to.deep.equal([]);
    expect(await scene.pass(1)).to.deep.equal(["work"]);
    duties.reportStep({ kind: "ended", loop: "challenger", failure: undefined });
    await scene.pass(31);
    duties.reportStep({ kind: "began", loop: "challenger" });
    expect(await scene.pass(15)).to.deep.equal(["work"]);
  });

  it("reports work as overdue if a step hangs during another loop's long computation", async () => {
    duties.reportStep({ kind: "began", loop: "challenger" });
    duties.reportStep({ kind: "computing", loop: "challenger" });
    duties.reportStep({ kind: "began", loop: "deliverer" });
    expect(await scene.pass(15)).to.deep.equal(["work"]);
  });

  it("reports read as overdue if the final block stays behind a standby's, but not if it is cached for ten seconds", async () => {
    let own = 0n;
    duties.probeChain(async () => own);
    startProbes();
    const cached = (second: number): void => {
      if (second % 10 === 0) own = BigInt(second);
      duties.compareWith([standby("b", { block: BigInt(second) })]);
    };
    expect(await scene.pass(61, cached)).to.deep.equal([]);
    duties.compareWith([standby("b", { block: 100n })]);
    expect(await scene.pass(16)).to.deep.equal(["read"]);
  });

  it("reports follow as overdue if the follower stays behind the final block", async () => {
    let finalized = 5n;
    duties.probeChain(async () => finalized);
    duties.probeFollower(async () => 5n);
    startProbes();
    expect(await scene.pass(30)).to.deep.equal([]);
    finalized = 6n;
    expect(await scene.pass(18)).to.deep.equal(["follow"]);
  });

  it("counts a probe as failing before its first result, and as overdue if it hangs", async () => {
    duties.probe("sign", hang);
    startProbes();
    expect(duties.status.failing).to.deep.equal(["sign"]);
    expect(await scene.pass(15)).to.deep.equal(["sign"]);
  });

  it("chooses the ready standby that has handed over least often, and none before a duty is overdue", async () => {
    duties.compareWith([standby("blind", { failing: ["read"] }), standby("tried", { handOvers: 1 }), standby("fresh")]);
    scene.send("a", hang);
    await scene.pass(14);
    expect(duties.successor()).to.equal(undefined);
    await scene.pass(1);
    expect(duties.successor()?.holder).to.equal("fresh");
  });

  it("accepts a standby that shares its outage of the sequencer only if it also fails at something else", async () => {
    duties.probe("sequencer", () => Promise.reject(new Error("no response")));
    startProbes();
    duties.compareWith([standby("lagging", { failing: ["follow"] }), standby("b", { failing: ["sequencer"] })]);
    expect(await scene.pass(20, () => scene.step("no response"))).to.have.members(["sequencer", "work"]);
    expect(duties.successor()).to.equal(undefined);
    scene.send("a", hang);
    await scene.pass(15);
    expect(duties.successor()?.holder).to.equal("b");
  });
});
