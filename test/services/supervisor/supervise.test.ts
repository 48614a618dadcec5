import { expect } from "chai";
import { createLog } from "../../../runtime/log/log";
import { ServiceProcess } from "../../../services/supervisor/serviceProcess";
import { mergeMetrics } from "../../../services/supervisor/siteMetrics";

describe("Site supervisor", () => {
  const log = createLog({ operator: "site", level: "silent" }, process.stdout);

  it("restarts a crashed service with exponential backoff, and records its exit code and error", async () => {
    const pauses = [] as number[];
    const lines = [] as string[];
    const end = new AbortController();
    const sleep = async (ms: number): Promise<void> => void (pauses.push(ms) === 7 && end.abort());
    const script = 'console.log("began"); console.error("CONFIG_INVALID: no disk"); process.exitCode = 3';
    const deps = { clock: { now: () => 0, monotonic: () => 0, sleep }, log, write: (line: string) => lines.push(line) };
    const service = new ServiceProcess("indexer", ["-e", script], deps);
    await service.run(end.signal);
    expect(pauses).to.deep.equal([1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000]);
    expect(lines).to.deep.equal(Array(7).fill("began\n"));
    expect(service).to.include({ pid: undefined, lastEnd: "ended with code 3: CONFIG_INVALID: no disk" });
  });

  it("terminates a service with SIGINT on shutdown, and does not restart it", async () => {
    const end = new AbortController();
    const clock = { now: () => 0, monotonic: () => 0, sleep: async () => undefined };
    const script = 'console.log("began"); setInterval(() => {}, 1000)';
    const service = new ServiceProcess("web", ["-e", script], { clock, log, write: () => end.abort() });
    await service.run(end.signal);
    expect(service).to.include({ restarts: 0, lastEnd: "was killed by SIGINT" });
  });

  it("lets a service finish after SIGTERM, and does not restart it although the supervisor is still running", async () => {
    const clock = { now: () => 0, monotonic: () => 0, sleep: async () => undefined };
    const script = 'process.on("SIGTERM", () => process.exit(4)); console.log("began"); setInterval(() => {}, 1000)';
    const service = new ServiceProcess("live", ["-e", script], { clock, log, write: () => void service.finish() });
    await service.run(new AbortController().signal);
    expect(service).to.include({ restarts: 0, lastEnd: "ended with code 4" });
  });

  it("merges the services' Prometheus metrics by family, and labels each sample with its service", () => {
    const text = (value: number) =>
      `# HELP a A\n# TYPE a gauge\na ${value}\n\n# HELP b B\n# TYPE b counter\nb{x="}"} ${value}\n`;
    const merged = mergeMetrics([
      ["one", text(1)],
      ["two", text(2)],
      ["down", ""],
    ]);
    expect(merged.split("\n")).to.deep.equal([
      "# HELP a A",
      "# TYPE a gauge",
      'a{service="one"} 1',
      'a{service="two"} 2',
      "# HELP b B",
      "# TYPE b counter",
      'b{service="one",x="}"} 1',
      'b{service="two",x="}"} 2',
      "",
    ]);
  });
});
