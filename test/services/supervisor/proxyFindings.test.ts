import { expect } from "chai";
import { ProxyMetrics } from "../../../services/proxy/proxyMetrics";
import { certificateFindings } from "../../../services/supervisor/doctor/proxyFindings";

const DAY = 86_400;

describe("certificateFindings", () => {
  it("fails for each domain whose certificate is missing or expiring, or that the running proxy does not know", async () => {
    const { expiry, registry } = new ProxyMetrics();
    expiry.set({ domain: "valid.example" }, 111 * DAY);
    expiry.set({ domain: "expiring.example" }, 109 * DAY);
    expiry.set({ domain: "missing.example" }, 0);
    const domains = ["valid", "expiring", "missing", "new"].map((name) => ({
      domain: `${name}.example`,
      own: undefined,
    }));
    const findings = certificateFindings({ domains }, await registry.metrics(), 100 * DAY * 1_000);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true, false, false, false]);
    expect(findings[3]?.remedy).to.contain("restart");
  });
});
