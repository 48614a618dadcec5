import { expect } from "chai";
import { FairCounter, FairRate } from "../../../runtime/http/fairShare";

const clientAt = (address: number, id = 0) => ({ id: `client:${address}-${id}`, address: `${address}` });

describe("FairRate: a total request rate that is shared fairly among clients", () => {
  const PER_SECOND = 100;
  const BURST_SECONDS = 10;
  const SECONDS = 200;

  /** Lets addresses with ten tokens each take all that they can, and an honest client ask once a second after them. */
  function flood(addresses: number) {
    let now = 0;
    const rate = new FairRate(PER_SECOND, BURST_SECONDS, { monotonic: () => now });
    const taken = { attackers: 0, honest: 0 };
    for (; now < 1_000 * SECONDS; now += 1_000) {
      for (let at = 0; at < 10 * addresses; at++) while (rate.allows(clientAt(at % addresses, at))) taken.attackers++;
      if (rate.allows(clientAt(-1))) taken.honest++;
    }
    return taken;
  }

  it("gives one IP address at most a quarter of the total request rate", () => {
    expect(flood(1).attackers).to.be.within(0.2 * PER_SECOND * SECONDS, 0.25 * PER_SECOND * (SECONDS + BURST_SECONDS));
  });

  for (const addresses of [4, 25]) {
    it(`stays within the total rate and still serves an honest client while ${addresses} IP addresses flood it`, () => {
      const { attackers, honest } = flood(addresses);
      expect(attackers + honest).to.be.at.most(PER_SECOND * (SECONDS + BURST_SECONDS));
      expect(honest).to.be.at.least(SECONDS - BURST_SECONDS);
    });
  }

  it("still serves a client that shares its IP address with a flooding client", () => {
    const rate = new FairRate(PER_SECOND, BURST_SECONDS, { monotonic: () => 0 });
    for (let count = 0; count < 1_000; count++) rate.allows(clientAt(1));
    expect([rate.allows(clientAt(1)), rate.allows(clientAt(1, 1), 50)]).to.deep.equal([false, true]);
  });

  it("limits requests that belong to no client only by the total rate, not by a per-client share", () => {
    const rate = new FairRate(PER_SECOND, BURST_SECONDS, { monotonic: () => 0 });
    expect([rate.allows(undefined, 1_000), rate.allows(undefined)]).to.deep.equal([true, false]);
  });
});

describe("FairCounter: a limited resource that is shared fairly among clients", () => {
  it("evicts flooding clients that hold all the capacity from 32 IP addresses, to admit 30 clients that share another address", () => {
    const counter = new FairCounter({ total: 2_000, perAddress: 256, perClient: 64 });
    const held = new Set<object>();
    const take = (client: ReturnType<typeof clientAt>): object => {
      if (counter.acquire(client, () => held.delete(client))) held.add(client);
      return client;
    };
    const flood = (): void => {
      for (let at = 0; at < 32 * 256; at++) take(clientAt(Math.floor(at / 256), at));
    };
    flood();
    const pupils = Array.from({ length: 60 }, (_, at) => take(clientAt(-1, at >> 1)));
    flood();
    expect([pupils.every((pupil) => held.has(pupil)), held.size]).to.deep.equal([true, 2_000]);
  });

  it("rejects a new client when full instead of evicting one that holds no more than it requests, and ignores a repeated release", () => {
    const counter = new FairCounter({ total: 4, perAddress: 4, perClient: 4 });
    const take = (address: number, units: number) => counter.acquire(clientAt(address), () => expect.fail(), units);
    const release = take(1, 2);
    take(2, 2);
    expect(take(3, 2)).to.equal(undefined);
    release?.();
    release?.();
    expect([take(3, 2), take(4, 2)].map(Boolean)).to.deep.equal([true, false]);
  });
});
