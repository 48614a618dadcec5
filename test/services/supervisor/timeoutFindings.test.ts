import { expect } from "chai";
import { probeFinding, timeoutsFinding } from "../../../services/supervisor/doctor/timeoutFindings";

const origin = "https://play.example";
const UNREACHABLE = { origin, outage: "unreachable", probeError: "certificate has expired" } as const;

describe("Site health checks: whether players can reach the sequencer", () => {
  it("fails the status check, with the reason, while the sequencer has suspended move timeouts because of an outage", async () => {
    const statuses = [{}, { origin }, UNREACHABLE, { outage: "stalled" } as const, undefined];
    const findings = await Promise.all(statuses.map(timeoutsFinding));
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true, false, false, false]);
    expect(findings[2]?.detail).to.contain(UNREACHABLE.probeError);
  });

  it("passes on a standby sequencer, although its request to the site's public URL is answered by the leader", async () => {
    const status = { origin, outage: "standby", probeError: "the response is not from this sequencer" } as const;
    const findings = await Promise.all([timeoutsFinding(status), probeFinding(origin, status)]);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, true]);
  });

  it("fails the doctor check if the public URL (origin) is unset or unreachable, but not if the site has not started yet", async () => {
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
