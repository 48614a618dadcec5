import { expect } from "chai";
import { ClientCounter, ClientRateLimit } from "../../../runtime/http/clientLimits";

const atSchool = (id: string) => ({ id, address: "school" });
const atHome = (id: string) => ({ id, address: "home" });

describe("ClientRateLimit", () => {
  let now = 0;
  const newLimit = () =>
    new ClientRateLimit({ perSecond: 1, burst: 2, clientsPerAddress: 3 }, { monotonic: () => now });
  const allowed = (limit: ClientRateLimit, client: { id: string; address: string }): number =>
    Array.from({ length: 100 }).filter(() => limit.allows(client)).length;

  it("gives each client behind one IP address its own limit", () => {
    const limit = newLimit();
    expect(["a", "b", "c"].map((id) => allowed(limit, atSchool(id)))).to.deep.equal([2, 2, 2]);
  });

  it("caps the total of many clients behind one IP address, without affecting other IP addresses", () => {
    const limit = newLimit();
    expect(["a", "b", "c", "d"].map((id) => allowed(limit, atSchool(id)))).to.deep.equal([2, 2, 2, 0]);
    expect(allowed(limit, atHome("e"))).to.equal(2);
  });

  it("keeps a client's limit when it moves to another IP address", () => {
    const limit = newLimit();
    expect([allowed(limit, atSchool("a")), allowed(limit, atHome("a"))]).to.deep.equal([2, 0]);
  });

  it("blocks a client that was charged extra for an expensive request until its allowance refills", () => {
    const limit = newLimit();
    limit.allows(atHome("a"));
    limit.charge(atHome("a"), 3);
    now += 2_000;
    expect(allowed(limit, atHome("a"))).to.equal(0);
    now += 1_000;
    expect(allowed(limit, atHome("a"))).to.equal(1);
  });
});

describe("ClientCounter", () => {
  it("limits the units held per client and per IP address, and ignores a repeated release", () => {
    const counter = new ClientCounter({ perClient: 2, perAddress: 3 });
    const release = counter.acquire(atSchool("a"), 2);
    expect(counter.acquire(atSchool("a"))).to.equal(undefined);
    expect(counter.acquire(atSchool("b"), 2)).to.equal(undefined);
    expect(counter.acquire(atSchool("b"))).to.be.a("function");
    expect(counter.acquire(atHome("c"), 2)).to.be.a("function");
    release?.();
    release?.();
    expect(counter.total).to.equal(3);
    expect(counter.acquire(atSchool("a"), 2)).to.be.a("function");
    expect(counter.acquire(atSchool("d"))).to.equal(undefined);
  });
});
