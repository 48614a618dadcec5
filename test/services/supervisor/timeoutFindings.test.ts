import { expect } from "chai";
import { probeFinding, timeoutsFinding } from "../../../services/supervisor/timeoutFindings";

const origin = "https://play.example";
const UNREACHABLE = { origin, outage: "unreachable", probeError: "certificate has expired" } as const;

describe("A site's checks of its timeouts", () => {
  it("fail in status while timeouts are suspended, and name the probe's error", async () => {
    const statuses = [{}, { origin }, UNREACHABLE, { outage: "stalled" } as const, undefined];
    const findings = await Promise.all(statuses.map(timeoutsFinding));
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true, false, false, false]);
    expect(findings[2]?.detail).to.contain(UNREACHABLE.probeError);
  });

  it("pass on a standby, whose probe is answered by the leader", async () => {
    const status = { origin, outage: "standby", probeError: "the response is not from this sequencer" } as const;
    const findings = await Promise.all([timeoutsFinding(status), probeFinding(origin, status)]);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true]);
  });

  it("fail in doctor without an origin or with a failing probe, but not before the site runs", async () => {
    const findings = await Promise.all([
      probeFinding(origin, undefined),
      probeFinding(origin, { origin }),
      probeFinding(undefined, undefined),
      probeFinding(origin, {}),
      probeFinding(origin, UNREACHABLE),
    ]);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true, false, false, false]);
  });
});
