import { expect } from "chai";
import { probeFinding, timeoutsFinding } from "../../../services/supervisor/timeoutFindings";

const origin = "https://play.example";
const UNREACHABLE = { origin, outage: "unreachable", probeError: "certificate has expired" } as const;

describe("Site health checks: sequencer move timeouts", () => {
  it("fails the status check while move timeouts are suspended, and shows the reachability probe's error", async () => {
    const statuses = [{}, { origin }, UNREACHABLE, { outage: "stalled" } as const, undefined];
    const findings = await Promise.all(statuses.map(timeoutsFinding));
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true, false, false, false]);
    expect(findings[2]?.detail).to.contain(UNREACHABLE.probeError);
  });

  it("passes on a standby sequencer, although the leader responds to its reachability probe", async () => {
    const status = { origin, outage: "standby", probeError: "the response is not from this sequencer" } as const;
    const findings = await Promise.all([timeoutsFinding(status), probeFinding(origin, status)]);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true]);
  });

  it("fails the doctor check if origin is unset or the reachability probe fails, but not if the site has not started", async () => {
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
